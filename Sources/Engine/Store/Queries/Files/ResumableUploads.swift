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
        /// The one request that may append; nil if none is running. A node that dies leaves it behind.
        package let writer: Snowflake?
    }

    package let database: Database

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

    /// Makes a request the upload's writer, in place of any other. Returns nil if the upload is no longer at its offset.
    package func claim(_ upload: Upload, for writer: Snowflake) async throws(StoreError) -> Upload? {
        try await read(upload.id, Statement(Queries.claim, [.id(upload.id), .int(upload.offset), .id(writer)]))
    }

    /// Adds a stored chunk at the upload's offset. Returns nil if the upload has another writer by now, or is gone.
    /// - Parameter isLast: the writer releases the upload with it.
    package func append(_ key: String, size: Int, to upload: Upload, isLast: Bool) async throws(StoreError) -> Upload? {
        let values: [SQLValue] = [
            .id(upload.id), .int(upload.offset), .int(size), .text(key), .id(upload.writer), .bool(isLast),
        ]
        return try await read(upload.id, Statement(Queries.append, values))
    }

    /// The key of the chunk that ends at the upload's offset.
    package func lastChunk(of upload: Upload) async throws(StoreError) -> String? {
        try await database.run(Statement(Queries.lastChunk, [.id(upload.id), .int(upload.offset)])).first?.text(0)
    }

    /// Asks the upload's writer to store what it has, and to stop.
    package func interrupt(_ upload: Upload) async throws(StoreError) {
        try await database.run(Statement(Queries.interrupt, [.id(upload.id), .id(upload.writer)]))
    }

    /// Whether its writer was interrupted or replaced, or the upload is gone.
    package func mustStop(_ upload: Upload) async throws(StoreError) -> Bool {
        try await database.run(Statement(Queries.writing, [.id(upload.id), .id(upload.writer)])).isEmpty
    }

    /// From now on its writer can append nothing. Returns nil if the upload has another one, or is gone.
    @discardableResult
    package func release(_ upload: Upload) async throws(StoreError) -> Upload? {
        try await read(upload.id, Statement(Queries.release, [.id(upload.id), .id(upload.writer)]))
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
        try await database.run(Statement(Queries.deleteExpired, [.timestamp(database.purgeCutoff)])).first != nil
    }

    private func read(_ id: Snowflake, _ statement: Statement) async throws(StoreError) -> Upload? {
        guard let row = try await database.run(statement).first else { return nil }
        return Upload(
            id: id, size: try row.integer(0), offset: try row.integer(1), chunkCount: try row.integer(2),
            metadata: try row.text(3), expiresAt: try row.timestamp(4), writer: try row.optionalID(5))
    }

    enum Queries {
        private static let columns = "bytes, received, chunks, metadata, expires_at, writer"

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
                UPDATE resumable_uploads SET received = received + $3, chunks = chunks + 1, writer = CASE WHEN NOT $6 THEN writer END
                WHERE id = $1 AND received = $2 AND writer = $5 AND expires_at > now() RETURNING \(columns)
            ), added AS (INSERT INTO upload_chunks SELECT $1, $2, $4 FROM grown)
            SELECT * FROM grown
            """, [.int8, .int8, .int8, .text, .int8, .bool])
        static let lastChunk = PreparedQuery(
            "resumableUploads.lastChunk",
            "SELECT key FROM upload_chunks WHERE upload_id = $1 AND start < $2 ORDER BY start DESC LIMIT 1",
            [.int8, .int8])
        static let claim = PreparedQuery(
            "resumableUploads.claim",
            """
            UPDATE resumable_uploads SET writer = $3, is_interrupted = false WHERE id = $1 AND received = $2
            RETURNING \(columns)
            """, [.int8, .int8, .int8], repeatable: true)
        static let interrupt = PreparedQuery(
            "resumableUploads.interrupt",
            "UPDATE resumable_uploads SET is_interrupted = true WHERE id = $1 AND writer = $2", [.int8, .int8],
            repeatable: true)
        static let writing = PreparedQuery(
            "resumableUploads.writing",
            "SELECT id FROM resumable_uploads WHERE id = $1 AND writer = $2 AND NOT is_interrupted", [.int8, .int8])
        static let release = PreparedQuery(
            "resumableUploads.release",
            "UPDATE resumable_uploads SET writer = NULL WHERE id = $1 AND writer = $2 RETURNING \(columns)",
            [.int8, .int8], repeatable: true)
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
                SELECT id FROM resumable_uploads WHERE expires_at <= $1 LIMIT 20 FOR UPDATE SKIP LOCKED
            )) RETURNING id
            """, [.timestamptz], repeatable: true)
    }
}
