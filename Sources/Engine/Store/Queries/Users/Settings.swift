import FluxCore

/// Reads of people's settings: JSON objects in UTF-8.
public struct Settings: Sendable {
    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// A person's settings, or nil if none were ever set.
    public func find(of userID: UserID) async throws(StoreError) -> [UInt8]? {
        try Self.read(try await database.run(Self.statement(of: [userID])))
    }

    /// The quiet hours of those among some people for whom it is that time.
    package func quietHours(of userIDs: [UserID], at now: Timestamp) async throws(StoreError) -> [UserID: QuietHours] {
        guard !userIDs.isEmpty else { return [:] }
        let stored = try await database.lookUp(Statement(Queries.quiet, [.ids(userIDs)])).byID { try $0.bytes(1) }
        return stored.compactMapValues { (try? JSON.parse($0)).flatMap { QuietHours(in: $0) } }.filter {
            $0.value.includes(now)
        }
    }

    static func statement(of userIDs: [UserID]) -> Statement { Statement(Queries.find, [.ids(userIDs)]) }
    static func read(_ rows: some Collection<Row>) throws(StoreError) -> [UInt8]? { try rows.first?.bytes(0) }

    enum Queries {
        static let find = PreparedQuery(
            "settings.find", "SELECT settings, user_id AS wanted_id FROM user_settings WHERE user_id = ANY ($1)",
            [.int8Array])
        static let quiet = PreparedQuery(
            "settings.quiet",
            """
            SELECT user_id, settings FROM user_settings WHERE user_id = ANY ($1) AND position('"\(QuietHours.key)":{'::bytea IN settings) > 0
            """, [.int8Array])
    }
}
