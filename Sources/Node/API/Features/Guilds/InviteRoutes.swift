import FluxCommands
import FluxCore
import FluxSecurity

/// Invites (protocol 5.4).
struct InviteRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/channels/{channel}/invites", "Create an invite", access: .user, limit: .guildChange,
            body: ["max_age?": .range(0, 604_800), "max_uses?": .range(0, 100), "temporary?": .bool, "unique?": .bool],
            response: .invite, needs: .createInstantInvite, errors: [30016], notes: "A guest cannot create one."
        ) { request in
            let channel = try request.id("channel")
            return try await services.performInGuild(
                of: channel, request, body: request.json(), .createInvite(channel, code: Self.newCode()))
        }
        Route(
            .get, "/channels/{channel}/invites", "List a channel's invites", access: .user, response: .list(.invite),
            notes: "It needs MANAGE_GUILD, or MANAGE_CHANNELS in the channel."
        ) { request in
            let channel = try request.id("channel")
            return try await services.performInGuild(of: channel, request, .listInvites(channel))
        }
        Route(
            .get, "/guilds/{guild}/invites", "List a guild's invites", access: .user, response: .list(.invite),
            needs: .manageGuild, notes: "It lists those of the channels that the caller may view."
        ) {
            try await services.perform(.listInvites(nil), on: $0.id("guild"), $0)
        }
        Route(
            .get, "/invites/{code}", "Get an invite", access: .anyone, query: ["with_counts?": .bool],
            response: .invite, errors: [10006], notes: "It leaves out the counts of uses."
        ) { request in
            let withCounts = try request.query.flag("with_counts") ?? false
            return try await perform(request) { .invite(code: $0, withCounts: withCounts) }
        }
        Route(
            .post, "/invites/{code}", "Accept an invite", access: .person, response: .invite,
            errors: [10006, 30001, 30031, 40007, 40069],
            notes: """
                If the guild takes applications, it starts a join request, and returns `show_verification_form: true`.
                """
        ) { request in
            let response = try await perform(request, body: request.json()) { .acceptInvite(code: $0) }
            // The member is in, even if this fails.
            await services.logger.attempt("record the invite of a join") {
                try await services.origins?.recordJoin(of: request.caller.userID, by: request.text("code"))
            }
            return response
        }
        Route(
            .delete, "/invites/{code}", "Delete an invite", access: .user, limit: .guildChange, response: .invite,
            errors: [10006], notes: "It needs MANAGE_GUILD, or MANAGE_CHANNELS in the invite's channel."
        ) { request in
            try await perform(request) { .deleteInvite(code: $0) }
        }
    }

    private func perform(
        _ request: APIRequest, body: JSON = .null, _ operation: (String) -> GuildOperation
    ) async throws -> APIResponse {
        let code = try request.text("code")
        guard (1...32).contains(code.utf8.count), let guild = try await services.directory.guild(ofInvite: code) else {
            throw APIError.unknownInvite
        }
        return try await services.perform(operation(code), on: guild, request, body: body)
    }

    /// 10 letters and digits without those that look alike: 58 bits, so that invites cannot be found by trying.
    static func newCode() -> String {
        let alphabet = Array("ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz23456789".utf8)
        // 57 letters: the bias of a 64-bit remainder is far below anything that could be seen.
        let letters = (0..<10).map { _ in
            alphabet[Int(SecureRandom.bytes(8).reduce(0 as UInt64) { $0 << 8 | UInt64($1) } % UInt64(alphabet.count))]
        }
        return String(decoding: letters, as: UTF8.self)
    }
}
