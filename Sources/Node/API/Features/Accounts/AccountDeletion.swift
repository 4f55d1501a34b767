import FluxCommands
import FluxCore
import FluxStore

/// Deleting one's own account (protocol 5.2): for good, and only for who knows the password.
struct AccountDeletion: Sendable {
    static let ownsGuilds = APIError(
        status: 400, code: 40011,
        message: "You must transfer ownership of any owned guilds before deleting your account")

    private let system: AccountSystem
    private let services: Services
    private let applications: ApplicationService
    private let memberships: Memberships

    init(system: AccountSystem, services: Services) {
        self.system = system
        self.services = services
        memberships = Memberships(system.database)
        applications = ApplicationService(
            database: system.database, system: system, owners: services.owners, directory: services.directory)
    }

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/users/@me/delete", "Delete the own account", access: .person, body: .confirmation, errors: [40011],
            notes: "This is final."
        ) { request in
            try await system.accounts.confirmPassword(of: request, in: request.json())
            try await delete(request.caller.userID)
            return .noContent
        }
    }

    /// Deletes a person's account and their bots. 400/40011 while they own a guild.
    func delete(_ userID: UserID) async throws {
        let guilds = try await memberships.allGuilds(of: userID)
        guard !guilds.contains(where: { $0.ownerID == userID }) else { throw Self.ownsGuilds }
        let hosted = try await Sponsorships(system.database).hostedBots(of: userID)
        // Nobody else could take care of a bot. Before the account, so that who is told of a failure can try again.
        for entry in try await applications.list(ownedBy: userID) {
            try await applications.delete(entry.application.id, for: userID)
        }
        try await tellOwners(of: hosted)
        let tokens = try await Logins(system.database).personalTokens(of: userID)
        let logins =
            try await system.logins.current(of: userID).map(\.id) + tokens.compactMap { $0["id"]?.snowflakeValue }
        _ = try await services.owners.perform(
            UserCommand(
                caller: Caller(userID: userID, isBot: false), idempotencyKey: .random(in: 1 ... .max),
                operation: .delete))
        await system.logins.enforceEnd(of: logins, of: userID)
        await SponsorReviews(services: services, database: system.database).reviewNow(userID)
        // The account is gone even if this fails, and these copies expire within a day.
        await system.logger.attempt("remove the recent copies of a deleted account") {
            _ = try await system.database.run(.forgetRecentCopies(of: userID))
        }
    }

    /// A deleted bot is on no list of suspensions, so it would stop in silence. A failed message does not keep the account.
    private func tellOwners(of hosted: [Sponsorships.HostedBots]) async throws {
        let (services, messages) = (services, SystemMessages(services: services, database: system.database))
        _ = try await boundedMap(hosted, concurrency: 8) { bots in
            let more = bots.count > bots.names.count ? " and \(bots.count - bots.names.count) more" : ""
            let text = AlertText(
                title: "A bot was deleted with its developer's account",
                text: bots.names.joined(separator: ", ") + more,
                remedy: "It cannot be adopted. If you still need what it did, add another bot.")
            return await services.logger.attempt("tell a guild's owner of a deleted bot") {
                try await messages.send(text, id: services.owners.mintID(), to: bots.ownerID)
            }
        }
    }
}
