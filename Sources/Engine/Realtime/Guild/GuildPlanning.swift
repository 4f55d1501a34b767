import FluxCore

/// The inputs that planning needs besides the guild: the time, new ids, and people whom the guild does not know.
package struct GuildPlanning {
    var now: Timestamp
    /// The users that `GuildState.unknownUsers(in:)` named, those who exist.
    var users: [UserID: User]
    /// What the subjects' `preload` has read.
    var preloads: [any Sendable] = []
    /// Whether a member has a session, also an invisible one.
    var isConnected: (UserID) -> Bool = { _ in false }
    /// The next id; throws `.notCommitted` where the node may mint none.
    var mint: () throws(APIError) -> Snowflake

    package init(now: Timestamp, users: [UserID: User] = [:], mint: @escaping () throws(APIError) -> Snowflake) {
        self.now = now
        self.users = users
        self.mint = mint
    }

    func preloaded<Value>(_ type: Value.Type) -> Value? { preloads.lazy.compactMap { $0 as? Value }.first }
}
