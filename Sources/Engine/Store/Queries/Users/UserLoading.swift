import FluxCore

/// All that belongs to a person or bot, as the actor of the account needs it.
public struct LoadedUser: Sendable {
    public var user: User
    /// Those that are over among them.
    public var relationships: [RelationshipSide]
    /// Open and closed.
    public var directMessages: [DirectMessage]
    /// Only the marks. Mentions are counted when a session opens.
    public var readStates: [StoredReadState]
    /// A JSON object in UTF-8; nil if none were ever set.
    public var settings: [UInt8]?
    /// Tables in which the person has nothing are missing.
    public var entries: [PersonalTable: PersonalTable.Entries]
    /// The person's guilds, ascending.
    public var guildIDs: [GuildID]
    /// The pending outbox entries, in id order, at most `Outbox.pageLimit`.
    public var outbox: [OutboxEntry]
    /// See `ListVersions`.
    package var listVersions: [UInt8]?

    public init(
        user: User, relationships: [RelationshipSide] = [], directMessages: [DirectMessage] = [],
        readStates: [StoredReadState] = [], settings: [UInt8]? = nil,
        entries: [PersonalTable: PersonalTable.Entries] = [:], guildIDs: [GuildID] = [], outbox: [OutboxEntry] = []
    ) {
        self.user = user
        self.relationships = relationships
        self.directMessages = directMessages
        self.readStates = readStates
        self.settings = settings
        self.entries = entries
        self.guildIDs = guildIDs
        self.outbox = outbox
    }
}

/// Loads what belongs to accounts, of many at once: one round trip, however many they are, so that sessions that come back by
/// the thousand cost queries by the dozen.
public struct UserLoading: Sendable {
    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The account with what belongs to it, without what waits in the outbox; nil if there is none.
    public func load(_ id: UserID) async throws(StoreError) -> LoadedUser? { try await load([id], outboxKind: 0)[id] }

    /// The accounts, each with what belongs to it; those that do not exist are missing. Ids that differ.
    /// - Parameter outboxKind: what stands for a user in the outbox's entries.
    public func load(_ ids: [UserID], outboxKind: UInt8) async throws(StoreError) -> [UserID: LoadedUser] {
        let statements = [
            Statement(Users.Queries.batch, [.ids(ids)]),
            Relationships.statement(of: ids), DirectMessages.statement(of: ids, closed: true),
            ReadStates.marks(of: ids), Settings.statement(of: ids), Memberships.statement(of: ids),
            Outbox.statement(of: ids, kind: outboxKind), ListVersions.statement(of: ids),
        ]
        let answers = try await database.lookUp(statements + [PersonalTable.listing(ids)])
        let relationships = try answers[1].byWanted()
        let directMessages = try answers[2].byWanted()
        let readStates = try answers[3].byWanted()
        let settings = try answers[4].byWanted()
        let guilds = try answers[5].byWanted()
        let outbox = try answers[6].byWanted()
        var loaded: [UserID: LoadedUser] = [:]
        for user in try answers[0].map(User.columns.read) {
            let id = user.id
            var guildIDs: [GuildID] = []
            for row in guilds[id] ?? [] { guildIDs.append(try row.id(0)) }
            loaded[id] = LoadedUser(
                user: user, relationships: try (relationships[id] ?? []).map(Relationships.columns.read),
                directMessages: try (directMessages[id] ?? []).map(DirectMessages.columns.read),
                readStates: try (readStates[id] ?? []).map(ReadStates.ackColumns.read),
                settings: try Settings.read(settings[id] ?? []),
                guildIDs: guildIDs,
                outbox: try (outbox[id] ?? []).map(Outbox.columns.read))
        }
        for (id, rows) in try answers[statements.count].byWanted() {
            loaded[id]?.entries = try PersonalTable.read(rows)
        }
        for (id, versions) in try ListVersions.read(answers[7]) { loaded[id]?.listVersions = versions }
        return loaded
    }

    /// The conversations of people with where their logs stand, those that are closed too; of everybody who was asked for.
    public func directMessages(_ ids: [UserID]) async throws(StoreError) -> [UserID: [DirectMessage]] {
        let answers = try await database.lookUp([DirectMessages.statement(of: ids, closed: true)])
        let rows = try answers[0].byWanted()
        var lists: [UserID: [DirectMessage]] = [:]
        for id in ids { lists[id] = try (rows[id] ?? []).map(DirectMessages.columns.read) }
        return lists
    }

    /// Loads the data that opening sessions need and actors do not hold, for every requested user.
    /// - Parameter outboxKind: what stands for a user in the outbox's entries.
    public func readyParts(_ ids: [UserID], outboxKind: UInt8) async throws(StoreError) -> [UserID: ReadyParts] {
        let answers = try await database.lookUp([
            DirectMessages.statement(of: ids, closed: false),
            Outbox.statement(of: ids, kind: outboxKind), ListVersions.statement(of: ids),
        ])
        let directMessages = try answers[0].byWanted()
        let outbox = try answers[1].byWanted()
        var parts: [UserID: ReadyParts] = [:]
        for id in ids {
            parts[id] = ReadyParts(
                directMessages: try (directMessages[id] ?? []).map(DirectMessages.columns.read),
                outbox: try (outbox[id] ?? []).map(Outbox.columns.read))
        }
        for (id, versions) in try ListVersions.read(answers[2]) { parts[id]?.listVersions = versions }
        return parts
    }
}
