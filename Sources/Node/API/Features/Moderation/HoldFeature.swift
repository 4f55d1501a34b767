import FluxCommands
import FluxCore
import FluxStore

/// Warns a guild's owner of an account that does a lot of harm, and ends that account's hold (docs/api/holds.md).
package struct HoldFeature: Feature {
    package let tag = "Moderation"
    private let services: Services
    private let system: AccountSystem
    private let origin: String

    package init(services: Services, system: AccountSystem, publicOrigin: String) {
        (self.services, self.system, origin) = (services, system, publicOrigin)
    }

    package var routes: [Route] {
        Route(
            .post, "/guilds/{guild}/confirmation", "Confirm the own identity to go on moderating", access: .person,
            body: .all(.confirmation, .secondFactor), errors: [60008],
            notes: "An account with a second factor also sends `code` or `passkey`."
        ) { try await confirm($0) }
        .needing(.seven)
        Route(
            .get, "/guilds/{guild}/holds", "List the accounts that are stopped", access: .person,
            response: .list(["type": .choice("confirmation", "suspension"), "user": .user]),
            notes: "Only the owner may."
        ) { try await services.perform(.safety(.listHolds), on: $0.id("guild"), $0) }
        .needing(.seven)
        Route(
            .delete, "/guilds/{guild}/holds/{user}", "Lift an account's hold", access: .person, limit: .guildChange,
            notes: """
                Only the owner may. The account gets no other hold for an hour. The audit log shows a member's update
                with the key `hold`.
                """
        ) {
            try await services.perform(.safety(.liftHold, rule: $0.id("user")), on: $0.id("guild"), $0)
        }
        .needing(.seven)
    }

    package var jobs: [Job] {
        [
            Job("moderator_warnings.send", due: .moderatorWarnings, in: system.database) {
                try await warn(about: $0.keys[1], in: $0.keys[0])
            }
        ]
    }

    /// It takes all that a login takes, since a thief may have the password too.
    private func confirm(_ request: APIRequest) async throws -> APIResponse {
        let (body, guild, userID) = (try await request.json(), try request.id("guild"), try request.caller.userID)
        // First, so that a stranger spends no code.
        _ = try await services.access(of: userID, in: guild)
        let proof = try SecondFactorProof(body)
        try await system.accounts.confirmPassword(of: request, in: body)
        try await system.secondFactor.confirm(proof, of: userID)
        return try await services.perform(.safety(.confirm), on: guild, request)
    }

    private func warn(about userID: UserID, in guildID: GuildID) async throws {
        let store = ModeratorWarnings(system.database)
        guard let warning = try await store.waiting(about: userID, in: guildID) else { return }
        if let ownerID = warning.ownerID, let user = try await Users(system.database).find(userID) {
            let actions = try await store.actions(of: userID, in: guildID, since: warning.since)
            let messages = SystemMessages(services: services, database: system.database)
            let text = AlertText(
                warning, about: user, actions: actions, settings: "\(origin)/channels/\(guildID)/settings")
            try await messages.send(text, id: warning.id, to: ownerID)
            if warning.record.isSuspended, !user.isBot, !user.isDeleted {
                try await messages.send(AlertText(suspensionIn: warning.guildName), id: warning.id, to: userID)
            }
        }
        try await store.end(warning, about: userID, in: guildID)
    }
}
