import FluxConfiguration
import FluxCore
import FluxOutgoing
import FluxPlugins
import FluxRuntime
import Foundation
import NIOHTTP1

extension TemporaryNode {
    /// A response with an error status.
    struct Refusal: Error, CustomStringConvertible {
        let status: Int
        let body: JSON

        /// The complaints about fields, or else the message.
        var description: String {
            let fields = Self.complaints(in: body["errors"] ?? [:], at: [])
            return fields.isEmpty ? body.text("message") : fields.joined(separator: "; ")
        }

        private static func complaints(in errors: JSON, at path: [String]) -> [String] {
            errors.elements("_errors").map { "\(path.joined(separator: ".")): \($0.text("message"))" }
                + (errors.objectValue?.members ?? []).flatMap { complaints(in: $0.value, at: path + [$0.key]) }
        }
    }

    func install(_ code: PluginCode) async throws {
        _ = try await admin.call(.PUT, "\(AdminServer.root)/plugins/\(code.manifest.id)", body: code.upload)
    }

    /// Calls the public API with a person's token.
    func request(_ method: HTTPMethod, _ path: String, _ body: JSON, token: String?) async throws -> (
        status: Int, body: JSON
    ) {
        guard path.hasPrefix("/"), let address = WebAddress("\(url)/api/v10\(path)") else {
            throw CommandFailure(.usage, "\(path) is not a path of the API")
        }
        let headers = [("Content-Type", "application/json")] + (token.map { [("Authorization", "Bearer \($0)")] } ?? [])
        let response = try await http.send(
            OutgoingRequest(
                method, address, headers: headers, body: body.isNull ? [] : body.encoded(), chosenBy: .operator,
                timeLimit: .seconds(60), sizeLimit: 4 << 20))
        return (response.status, (try? JSON.parse(response.body)) ?? .null)
    }

    /// Returns the response's body, or throws a ``Refusal``.
    @discardableResult
    func call(_ method: HTTPMethod, _ path: String, _ body: JSON = .null, token: String?) async throws -> JSON {
        let (status, body) = try await request(method, path, body, token: token)
        guard status < 400 else { throw Refusal(status: status, body: body) }
        return body
    }

    /// Sends `{method, query, headers, body}` to a plugin's address, and returns `{status, body}`.
    func send(_ request: JSON, to url: String) async throws -> JSON {
        func texts(_ key: String) -> [(String, String)] {
            (request[key]?.objectValue?.members ?? []).map { ($0.key, $0.value.stringValue ?? "") }
        }
        let query = texts("query").map { "\(PercentEncoding.encode($0))=\(PercentEncoding.encode($1))" }
        guard let address = WebAddress(query.isEmpty ? url : "\(url)?\(query.joined(separator: "&"))") else {
            throw CommandFailure(.usage, "the plugin has no address yet; call t.enable first")
        }
        let response = try await http.send(
            OutgoingRequest(
                HTTPMethod(rawValue: request["method"]?.stringValue ?? "POST"), address, headers: texts("headers"),
                body: Array(request.text("body").utf8), chosenBy: .operator, timeLimit: .seconds(60),
                sizeLimit: 4 << 20))
        return ["status": JSON(response.status), "body": .string(String(decoding: response.body, as: UTF8.self))]
    }

    /// Makes an account, and returns its `token` and `user`.
    func register(_ name: String, password: String) async throws -> JSON {
        let body: JSON = ["username": .string(name), "password": .string(password), "return_token": true]
        return try await call(.POST, "/auth/register", body, token: nil)
    }

    /// Makes a guild with one text channel and an invite.
    func makeGuild(token: String) async throws -> (id: String, channel: String, invite: String) {
        let id = try await call(.POST, "/guilds", ["name": "Playground"], token: token).text("id")
        let channels = try await call(.GET, "/guilds/\(id)/channels", token: token).arrayValue
        let channel = channels?.first { $0["type"] == 0 }?.text("id") ?? ""
        let invite = try await call(.POST, "/channels/\(channel)/invites", ["max_age": 0], token: token)
        return (id, channel, invite.text("code"))
    }
}

extension JSON {
    /// A member's text; empty if there is none.
    func text(_ key: String) -> String { self[key]?.stringValue ?? "" }
}
