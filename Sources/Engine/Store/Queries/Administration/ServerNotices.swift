import FluxCore

/// Administrators' notices to single people. Each stays until it is dismissed.
public struct ServerNotices: Sendable {
    /// The most notices that wait for one person.
    public static let limit = 20

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// A person's notices, the oldest first.
    public func list(for user: UserID) async throws(StoreError) -> [JSON] {
        try await database.listing(Queries.list, [.id(user)])
    }

    /// Stores a notice and returns it. Nil at the limit.
    public func add(_ text: String, id: Snowflake, for user: UserID) async throws(StoreError) -> JSON? {
        try await database.listing(Queries.add, [.id(user), .id(id), .text(text)]).first
    }

    /// False if the person has no such notice.
    public func dismiss(_ id: Snowflake, for user: UserID) async throws(StoreError) -> Bool {
        try await database.run(Statement(Queries.dismiss, [.id(user), .id(id)])).affectedCount > 0
    }

    enum Queries {
        static let list = PreparedQuery(
            "notices.list", "SELECT id, text, created_at FROM server_notices WHERE user_id = $1 ORDER BY id", [.int8])
        static let add = PreparedQuery(
            "notices.add",
            """
            INSERT INTO server_notices SELECT $1, $2, $3 WHERE (SELECT count(*) FROM server_notices WHERE user_id = $1) < \(limit)
            RETURNING id, text, created_at
            """, [.int8, .int8, .text])
        static let dismiss = PreparedQuery(
            "notices.dismiss", "DELETE FROM server_notices WHERE user_id = $1 AND id = $2", [.int8, .int8])
    }
}
