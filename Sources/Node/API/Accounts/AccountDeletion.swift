import FluxCore
import FluxRealtime
import FluxStore

/// Deleting one's own account (protocol 5.2): for good, and only for who knows the password.
struct AccountDeletion: Sendable {
    private static let ownsGuilds = APIError(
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

    func register(in routes: RouteTable) {
        let admitGuess = routes.admission(to: .login)
        routes.add(.post, "/users/@me/delete", access: .person) { call in
            var form = FormReader(try await call.json())
            let password = form.required("password") { text, _ in text }
            try form.check()
            try await admitGuess(call)
            try await system.accounts.confirm(password, of: call.caller.userID)
            return try await delete(call)
        }
    }

    private func delete(_ call: Call) async throws -> Answer {
        let userID = try call.caller.userID
        let guilds = try await memberships.guilds(of: userID, limit: Memberships.pageLimit)
        guard !guilds.contains(where: { $0.ownerID == userID }) else { throw Self.ownsGuilds }
        // Nobody else could take care of a bot. Before the account, so that who is told of a failure can try again.
        for entry in try await applications.list(ownedBy: userID) {
            try await applications.delete(entry.application.id, for: userID)
        }
        let logins = try await system.logins.current(of: userID).map(\.id)
        let answer = try await services.perform(.delete, call)
        system.logins.haveEnded(logins)
        return answer
    }
}
