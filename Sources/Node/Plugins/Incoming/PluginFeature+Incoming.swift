import FluxAPI
import FluxCore
import FluxSecurity
import FluxStore
import HTTPTypes
import NIOCore

/// The routes of plugins' secret addresses.
extension PluginFeature {
    @RouteBuilder var incomingRoutes: [Route] {
        let path = "/guilds/{guild}/plugins/{plugin}/address"
        Route(
            .get, path, "Get a plugin's address", access: .person, segments: ["plugin": .text],
            response: ["url": .nullable(.text)], needs: .manageGuild, errors: [910_160],
            notes: "It needs the rights to change the plugin. `url` is null before the first save or reset."
        ) { .secret(try await PluginEditor(self, $0, changes: false).address(resets: false)) }
        Route(
            .post, path, "Reset a plugin's address", access: .person, limit: .guildChange, segments: ["plugin": .text],
            response: ["url": .text], needs: .manageGuild, errors: [910_160],
            notes: "It needs the rights to change the plugin."
        ) { .secret(try await PluginEditor(self, $0).address(resets: true)) }
        for method in [HTTPRequest.Method.get, .post, .put, .patch, .delete] {
            Route(
                method, PluginAddress.route, "Send a \(method.rawValue) request to a plugin", access: .anyone,
                segments: ["plugin": .text, "token": .text], responses: [200: .bytes, 204: nil], mediaType: "*/*",
                errors: [910_160]
            ) { try await receive($0) }
        }
    }

    private func receive(_ request: APIRequest) async throws -> APIResponse {
        let (guild, plugin, given) = try (request.id("guild"), request.text("plugin"), request.text("token"))
        func checkToken() async throws {
            guard let token = try await SealedPluginValues(of: plugin, in: guild).token(in: store.database),
                ConstantTime.equal(token.utf8, given.utf8)
            else { throw APIError.unknownPlugin }
        }
        try await checkToken()
        let body = try await BodyCollector.collect(request.http, limit: PluginLimits.incomingBytes)
        // The sender decides how long the body takes, and a reset must end its access (I7).
        try await checkToken()
        let incoming = IncomingRequest(request.http.head, query: request.query.pairs, body: Array(buffer: body))
        return try await PluginRelay.send(incoming, to: plugin, in: guild, system: roles.system).http
    }
}
