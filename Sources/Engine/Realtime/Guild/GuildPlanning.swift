import FluxCore

typealias GuildLookup<Key: Hashable & Sendable, Value: Sendable> = Lookup<GuildActor, Key, Value>

/// The inputs that planning needs besides the guild: the time, new ids, and what only Postgres has.
package struct GuildPlanning {
    static let accounts = GuildLookup<UserID, User>(all: { try await $1.services.userReads.batch($0) })

    var now: Timestamp
    /// The purge cutoff, where it is not `now`.
    var cutoff: Timestamp?
    /// For how many seconds a deleted channel, thread, role or guild can be restored.
    var restoreSeconds: Int64 = 0
    /// A node of 0.6 would purge a deleted guild.
    var keepsGuilds = false
    /// The same for messages; nil until the cluster's version keeps them.
    var messageRestoreSeconds: Int64?
    /// Set for an item of an undo, which may close a channel that the next one opens again.
    var keepsPublications = false
    /// Whether every node enforces holds.
    var allowsHolds = false
    let lookups: Lookups<GuildActor>
    /// Whether a member has a session, also an invisible one.
    var isConnected: (UserID) -> Bool = { _ in false }
    /// The next id; throws `.notCommitted` where the node may mint none.
    var mint: () throws(APIError) -> Snowflake

    func user(_ id: UserID) throws(APIError) -> User? { try lookups.find(Self.accounts, id) }

    /// Those of the accounts that exist.
    func users(_ ids: [UserID]) throws(APIError) -> [UserID: User] { try lookups.find(Self.accounts, all: ids) }
}

extension GuildPlanning {
    /// For a plan without an actor, to which Postgres seems to have only these accounts.
    package init(now: Timestamp, users: [UserID: User] = [:], mint: @escaping () throws(APIError) -> Snowflake) {
        self.init(now: now, lookups: Lookups(loads: false), mint: mint)
        lookups.give(users, to: Self.accounts)
    }
}

extension GuildState {
    /// Those of the accounts that exist. Members cost no query.
    func users(_ ids: [UserID], _ request: GuildRequest) throws(APIError) -> [UserID: User] {
        var found = try request.planning.users(ids.filter { !isMember($0) })
        for id in ids where isMember(id) { found[id] = members[id]?.user }
        return found
    }
}
