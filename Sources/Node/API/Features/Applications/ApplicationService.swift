import FluxCommands
import FluxCore
import FluxSecurity
import FluxStore

/// Applications and the bots that they come with (protocol 5.8).
///
/// A bot has one token. It is shown when it is made and kept as a hash; a new one voids the former and closes the bot's
/// gateway sessions.
public struct ApplicationService: Sendable {
    /// An application with the two users that its object names.
    struct Entry: Sendable {
        var application: Application
        var owner: User
        var bot: User?
        var guildCount = 0
        var authorizationCount = 0

        func write(to writer: inout JSONWriter) {
            application.write(
                to: &writer, owner: owner, bot: bot, guildCount: guildCount, authorizationCount: authorizationCount)
        }
    }

    private let applications: Applications
    private let users: Users
    private let system: AccountSystem
    private let owners: any Owners
    private let directory: any Directory

    init(database: Database, system: AccountSystem, owners: any Owners, directory: any Directory) {
        applications = Applications(database)
        users = Users(database)
        self.system = system
        self.owners = owners
        self.directory = directory
    }

    /// Makes an application and its bot user, which have one id.
    func create(_ form: ApplicationForm, ownedBy ownerID: UserID) async throws -> Entry {
        guard let name = form.name else {
            throw APIError.form(["name"], code: "BASE_TYPE_REQUIRED", message: "This field is required")
        }
        guard try await applications.list(ownedBy: ownerID).count < Applications.pageLimit else {
            throw APIError.form(
                ["name"], code: "APPLICATION_LIMIT", message: "You have \(Applications.pageLimit) applications already."
            )
        }
        guard form.endpoint.value == nil else {
            throw InteractionEndpoints.refusal("Set it afterwards: the endpoint needs the application's verify_key.")
        }
        let id = try owners.mintID()
        let moment = system.now()
        // Interactions by HTTP are signed with a key of the application's own.
        let key = try Ed25519PrivateKey.generate()
        var application = Application(
            id: id, name: name, description: form.description ?? "", ownerID: ownerID, isPublic: form.isPublic ?? true,
            verifyKey: Hexadecimal.encode(key.publicKey.rawRepresentation), createdAt: moment)
        application.signingKey = key.rawRepresentation
        if case .set(let icon) = form.icon { application.icon = icon }
        application.tags = form.tags ?? []
        application.redirectURIs = form.redirectURIs ?? []
        application.isPublicClient = form.isPublicClient ?? false
        let bot = User(id: id, username: name, isBot: true, createdAt: moment)
        try await applications.create(application, bot: bot)
        return Entry(application: application, owner: try await owner(ownerID), bot: bot)
    }

    /// A person's own applications, by growing id.
    func list(ownedBy ownerID: UserID) async throws -> [Entry] {
        let found = try await applications.list(ownedBy: ownerID)
        let known = try await users.batch(found.map(\.id) + [ownerID])
        guard let owner = known[ownerID] else { throw APIError.unauthorized }
        var entries: [Entry] = []
        for application in found {
            entries.append(
                try await counting(entry(of: application, owner: owner, bot: known[application.id])))
        }
        return entries
    }

    /// The application of a bot, whoever asks. 404/10002 where there is none.
    func find(ofBot botID: UserID) async throws -> Entry {
        guard let application = try await applications.find(botID) else { throw APIError.unknownApplication }
        return try await entry(of: application)
    }

    /// Any application, without its counts, for a person who is asked to authorise it. 403/50001 while its owner is locked.
    func find(toAuthorize id: ApplicationID) async throws -> Entry {
        guard let application = try await applications.find(id) else { throw APIError.unknownApplication }
        // A plugin's bot owns itself, and belongs to one guild.
        guard application.ownerID != id else { throw APIError.unknownApplication }
        guard try await !AdministeredUsers(system.database).isLocked(application.ownerID) else {
            throw APIError.missingAccess
        }
        return try await uncountedEntry(of: application)
    }

    func counting(_ entry: Entry) async throws -> Entry {
        var entry = entry
        entry.guildCount = try await applications.guildCount(of: entry.application.id)
        entry.authorizationCount = try await applications.authorizationCount(of: entry.application.id)
        return entry
    }

    /// Changes what the form names.
    func update(_ id: ApplicationID, for ownerID: UserID, _ form: ApplicationForm, endpoints: InteractionEndpoints)
        async throws -> Entry
    {
        var application = try await owned(id, by: ownerID)
        let former = application.interactionsEndpointURL
        form.endpoint.apply(to: &application.interactionsEndpointURL)
        if let address = form.endpoint.value, address != former {
            try await endpoints.verify(application, pingID: owners.mintID())
        }
        if let name = form.name { application.name = name }
        if let description = form.description { application.description = description }
        if let tags = form.tags { application.tags = tags }
        if let isPublic = form.isPublic { application.isPublic = isPublic }
        switch form.icon {
        case .keep: break
        case .set(let icon): application.icon = icon
        }
        try await applications.update(application)
        if form.redirectURIs != nil || form.isPublicClient != nil {
            try await applications.setClient(redirectURIs: form.redirectURIs, isPublic: form.isPublicClient, of: id)
            application.redirectURIs = form.redirectURIs ?? application.redirectURIs
            application.isPublicClient = form.isPublicClient ?? application.isPublicClient
        }
        return try await entry(of: application)
    }

    /// Takes the bot out of its guilds and removes the application. The bot's user stays, as a deleted account's does.
    /// Messages name it, and it tells a restore that the application and its token were revoked.
    func delete(_ id: ApplicationID, for ownerID: UserID) async throws {
        _ = try await owned(id, by: ownerID)
        let owners = owners
        let bot = Caller(userID: id, isBot: true)
        let guilds = try await directory.guilds(of: id) + Memberships(system.database).guildIDs(suspending: id)
        _ = try await boundedMap(guilds, concurrency: 8) { guild in
            do {
                let command = GuildCommand(
                    caller: bot, idempotencyKey: .random(in: 1 ... .max), operation: .leave)
                _ = try await owners.perform(command, on: guild)
            } catch let error as APIError where error.status == 403 || error.status == 404 {
                // Gone since the list was read.
            }
        }
        try await applications.delete(id)
        try await system.logins.enforceRevocation(ofBots: [id])
    }

    /// A new token of the application's bot.
    func newToken(_ id: ApplicationID, for ownerID: UserID, login: LoginID?) async throws -> BotToken {
        _ = try await owned(id, by: ownerID)
        let moment = system.now()
        let token = BotToken.mint(for: id, at: moment)
        try await applications.setToken(hash: token.hash, of: id, by: ownerID, login: login, at: moment)
        try await system.logins.enforceRevocation(ofBots: [id])
        return token
    }

    /// A new client secret. The former one is void.
    func newSecret(_ id: ApplicationID, for ownerID: UserID, login: LoginID?) async throws -> OAuthToken {
        _ = try await owned(id, by: ownerID)
        let secret = OAuthToken()
        try await applications.setSecret(hash: secret.hash, of: id, by: ownerID, login: login)
        return secret
    }

    /// The bot's changed profile, by its owner. The change goes the way of every change of a user.
    func updateBot(_ id: ApplicationID, for ownerID: UserID, _ body: JSON) async throws -> User {
        _ = try await owned(id, by: ownerID)
        let command = UserCommand(
            caller: Caller(userID: id, isBot: true), idempotencyKey: .random(in: 1 ... .max),
            operation: .updateProfile, body: body)
        _ = try await owners.perform(command)
        return try await owner(id)
    }

    /// The id of the application in a request's path, if the caller is its bot or its owner. An OAuth2 token reaches only its own.
    func own(_ request: APIRequest) async throws -> ApplicationID {
        let (id, caller) = (try request.id("application"), try request.caller)
        guard caller.bearer?.applicationID ?? id == id else { throw APIError.missingAccess }
        guard caller.isBot else { return try await owned(id, by: caller.userID).id }
        guard id == caller.userID else { throw APIError.missingAccess }
        return id
    }

    private func owned(_ id: ApplicationID, by ownerID: UserID) async throws -> Application {
        guard let application = try await applications.find(id) else { throw APIError.unknownApplication }
        guard application.ownerID == ownerID else { throw APIError.missingAccess }
        return application
    }

    private func entry(of application: Application) async throws -> Entry {
        try await counting(uncountedEntry(of: application))
    }

    private func uncountedEntry(of application: Application) async throws -> Entry {
        let known = try await users.batch([application.ownerID, application.id])
        guard let owner = known[application.ownerID] else { throw APIError.unknownApplication }
        return entry(of: application, owner: owner, bot: known[application.id])
    }

    private func entry(of application: Application, owner: User, bot: User?) -> Entry {
        var application = application
        // An `http` redirect stops counting when the server gets TLS.
        application.redirectURIs.removeAll { RedirectURI.fault(of: $0, allowsHTTP: !system.origin.isSecure) != nil }
        return Entry(application: application, owner: owner, bot: bot)
    }

    private func owner(_ id: UserID) async throws -> User {
        guard let user = try await users.find(id) else { throw APIError.unknownUser }
        return user
    }
}
