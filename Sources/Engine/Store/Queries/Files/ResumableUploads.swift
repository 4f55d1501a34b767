import FluxCore

/// The uploads that no message has taken yet, and where their chunks are stored. Deleting one removes its chunks.
package struct ResumableUploads: Sendable {
    package struct Upload: Sendable {
        package let id: Snowflake
        package let size: Int
        /// The bytes that are stored.
        package let offset: Int
        package let chunkCount: Int
        package let metadata: String
        package let expiresAt: Timestamp
    }

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// Returns nil if the user's uploads would then be more than `count`, or have more than `bytes`.
    package func create(_ id: Snowflake, of user: UserID, size: Int, metadata: String, within: (count: Int, bytes: Int))
        async throws(StoreError) -> Upload?
    {
        let values: [SQLValue] = [
            .id(id), .id(user), .int(size), .text(metadata), .int(within.count), .int(within.bytes - size),
        ]
        return try await read(id, Statement(Queries.create, values))
    }

    package func find(_ id: Snowflake, of user: UserID) async throws(StoreError) -> Upload? {
        try await read(id, Statement(Queries.find, [.id(id), .id(user)]))
    }

    /// Adds a stored chunk at the upload's offset. Returns nil if another request was first, or the upload is gone.
    package func append(_ key: String, size: Int, to upload: Upload) async throws(StoreError) -> Upload? {
        let values: [SQLValue] = [.id(upload.id), .int(upload.offset), .int(size), .text(key)]
        return try await read(upload.id, Statement(Queries.append, values))
    }

    /// Counts an attempt to send the upload, and returns its chunks' keys in order. Nil after `limit` attempts.
    package func beginSend(_ id: Snowflake, limit: Int) async throws(StoreError) -> [String]? {
        try await database.run(Statement(Queries.beginSend, [.id(id), .int(limit)])).first?.texts(0)
    }

    package func delete(_ ids: [Snowflake]) async throws(StoreError) {
        try await database.run(Statement(Queries.delete, [.ids(ids)]))
    }

    /// Deletes some expired uploads, and returns whether there were any.
    package func deleteExpired() async throws(StoreError) -> Bool {
        try await database.run(Statement(Queries.deleteExpired)).first != nil
    }

    private func read(_ id: Snowflake, _ statement: Statement) async throws(StoreError) -> Upload? {
        guard let row = try await database.run(statement).first else { return nil }
        return Upload(
            id: id, size: try row.integer(0), offset: try row.integer(1), chunkCount: try row.integer(2),
            metadata: try row.text(3), expiresAt: try row.timestamp(4))
    }

    enum Queries {
        private static let columns = "bytes, received, chunks, metadata, expires_at"

        static let create = PreparedQuery(
            "resumableUploads.create",
            """
            INSERT INTO resumable_uploads (id, user_id, bytes, metadata)
            SELECT $1, $2, $3, $4 WHERE has_room_for_upload($2, $5, $6) RETURNING \(columns)
            """, [.int8, .int8, .int8, .text, .int4, .int8])
        static let find = PreparedQuery(
            "resumableUploads.find",
            "SELECT \(columns) FROM resumable_uploads WHERE id = $1 AND user_id = $2 AND expires_at > now()",
            [.int8, .int8])
        static let append = PreparedQuery(
            "resumableUploads.append",
            """
            WITH grown AS (
                UPDATE resumable_uploads SET received = received + $3, chunks = chunks + 1
                WHERE id = $1 AND received = $2 AND expires_at > now() RETURNING \(columns)
            ), added AS (INSERT INTO upload_chunks SELECT $1, $2, $4 FROM grown)
            SELECT * FROM grown
            """, [.int8, .int8, .int8, .text])
        static let beginSend = PreparedQuery(
            "resumableUploads.beginSend",
            """
            UPDATE resumable_uploads SET sends = sends + 1 WHERE id = $1 AND sends < $2
            RETURNING ARRAY(SELECT key FROM upload_chunks WHERE upload_id = $1 ORDER BY start)
            """, [.int8, .int4], repeatable: true)
        static let delete = PreparedQuery(
            "resumableUploads.delete", "DELETE FROM resumable_uploads WHERE id = ANY ($1)", [.int8Array],
            repeatable: true)
        static let deleteExpired = PreparedQuery(
            "resumableUploads.deleteExpired",
            """
            DELETE FROM resumable_uploads WHERE id = ANY (ARRAY(
                SELECT id FROM resumable_uploads WHERE expires_at <= now() LIMIT 20 FOR UPDATE SKIP LOCKED
            )) RETURNING id
            """, repeatable: true)
    }
}
