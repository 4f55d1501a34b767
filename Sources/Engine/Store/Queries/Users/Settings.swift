import FluxCore

/// Reads of people's settings: JSON objects in UTF-8.
public struct Settings: Sendable {
    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// A person's settings, or nil if none were ever set.
    public func find(of userID: UserID) async throws(StoreError) -> [UInt8]? {
        try Self.read(try await database.run(Self.statement(of: [userID])))
    }

    static func statement(of userIDs: [UserID]) -> Statement { Statement(Queries.find, [.ids(userIDs)]) }
    static func read(_ rows: some Collection<Row>) throws(StoreError) -> [UInt8]? { try rows.first?.bytes(0) }

    enum Queries {
        static let find = PreparedQuery(
            "settings.find", "SELECT settings, user_id AS wanted_id FROM user_settings WHERE user_id = ANY ($1)",
            [.int8Array])
    }
}
