import FluxCommands
import FluxCore
import FluxStore

/// Tells people that their kick, ban or prune has been undone, and lets them back in without an invite (docs/api/undo.md).
package struct RejoinFeature: Feature {
    package let tag = "Moderation"
    private let services: Services
    private let database: Database
    private let origin: String

    package init(services: Services, database: Database, publicOrigin: String) {
        (self.services, self.database, origin) = (services, database, publicOrigin)
    }

    package var jobs: [Job] {
        [
            Job("removals.notify", due: .removals, in: database) { due in
                try await notify(due.keys[0], of: due.keys[1])
                try await DueTable.removals.clear(due, in: database)
            }.needing(.seven, at: services.version)
        ]
    }

    package var routes: [Route] {
        Route(
            .post, "/guilds/{guild}/rejoin", "Rejoin after an undone kick or ban", access: .person,
            errors: [40069, 910_103], notes: "It needs no invite and works once. A later kick or ban voids it."
        ) {
            try await services.perform(.undo(.rejoin), on: $0.id("guild"), $0)
        }
        .needing(.seven)
    }

    /// The message's id is that of the membership's removal, so a ban that was repeated causes one message.
    private func notify(_ userID: UserID, of guildID: GuildID) async throws {
        let removals = Removals(database)
        guard let name = try await removals.name(of: guildID, toInvite: userID),
            let removal = try await removals.of([userID], in: guildID)[userID]?.awaitingReturn(at: .now())
        else { return }
        let text = AlertText(
            title: "You can rejoin a community", text: name, remedy: "Its owner has undone your removal.",
            buttons: [("Rejoin", "\(origin)/rejoin/\(guildID)")])
        do {
            try await SystemMessages(services: services, database: database).send(text, id: removal.entryID, to: userID)
        } catch let error as APIError where error.status < 500 && error.status != 429 {
            // Another try would be refused too, as for an account that is being deleted.
            services.logger.warning("could not offer a rejoin", metadata: ["user": "\(userID)", "error": "\(error)"])
        }
    }
}
