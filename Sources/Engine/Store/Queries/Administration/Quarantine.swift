import FluxCore

/// The attachments that stay stored and are not served.
public struct Quarantine: Sendable {
    /// The most files. Every node keeps their ids in memory.
    public static let limit = 10_000

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The ids of all files.
    public func all() async throws(StoreError) -> Set<AttachmentID> {
        Set(try await database.run(Statement(Queries.all)).first?.ids(0) ?? [])
    }

    /// The files below `before`, by falling id.
    public func list(before: AttachmentID, limit: Int) async throws(StoreError) -> [JSON] {
        try await database.listing(Queries.list, [.id(before), .int(limit)])
    }

    /// Adds a file, or changes its reason. False if no such file is stored.
    public func add(_ file: AttachmentID, reason: String) async throws(StoreError) -> Bool {
        try await database.run(Statement(Queries.add, [.id(file), .text(reason)])).affectedCount > 0
    }

    /// False if the file was not in quarantine.
    public func release(_ file: AttachmentID) async throws(StoreError) -> Bool {
        try await database.run(Statement(Queries.release, [.id(file)])).affectedCount > 0
    }

    enum Queries {
        static let all = PreparedQuery("quarantine.all", "SELECT ARRAY(SELECT id FROM quarantined_files)")
        static let list = PreparedQuery(
            "quarantine.list",
            """
            SELECT q.id, \(Uploads.Queries.filename), u.username, q.reason, q.created_at
            FROM quarantined_files q LEFT JOIN uploads f USING (id) LEFT JOIN channels c ON c.id = f.channel_id
            LEFT JOIN users u ON u.id = f.user_id WHERE q.id < $1 ORDER BY q.id DESC LIMIT $2
            """, [.int8, .int4])
        // A file that only forwards show is no upload any more.
        static let add = PreparedQuery(
            "quarantine.add",
            """
            INSERT INTO quarantined_files SELECT $1, $2 WHERE EXISTS (SELECT FROM uploads WHERE id = $1)
                OR EXISTS (SELECT FROM files WHERE name = $1::text AND key LIKE 'attachments/%')
            ON CONFLICT (id) DO UPDATE SET reason = $2
            """, [.int8, .text])
        static let release = PreparedQuery("quarantine.release", "DELETE FROM quarantined_files WHERE id = $1", [.int8])
    }
}
