import FluxCore

/// The list of files that have to go, and of those that would without it (`0015_files.sql` says how it is kept). Postgres notes by itself
/// what a deletion, an edit or a new picture means for files; here is what whoever has a storage does with that.
public struct StoredFiles: Sendable {
    /// How many files one call gives out.
    public static let pieceSize = 100

    /// A file that nothing shows any more.
    public struct Doomed: Sendable, Hashable {
        /// An attachment's id or a picture's digest.
        public var name: String
        /// Where storages have it.
        public var key: String
    }

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The attachments that messages show, and their quotas.
    public var uploads: Uploads { Uploads(database) }
    package var resumable: ResumableUploads { ResumableUploads(database) }

    /// Notes that a file is about to be stored: unless a message, profile or guild shows it within a day, it goes.
    /// - Returns: false if the same picture is being removed at this moment; it can be stored when that is over.
    public func beginUpload(_ name: String, at key: String) async throws(StoreError) -> Bool {
        try await database.run(Statement(Queries.begin, [.text(name), .text(key)])).first?.bool(0) ?? false
    }

    /// The same for many attachments.
    package func beginUploads(_ files: [(name: String, key: String)]) async throws(StoreError) {
        try await database.run(
            Statement(Queries.beginAll, [.textArray(files.map(\.name)), .textArray(files.map(\.key))]))
    }

    /// The same for many pictures. Returns the names for which `beginUpload` would have returned false.
    package func beginUploads(ofPictures files: [(name: String, key: String)]) async throws(StoreError) -> Set<String> {
        // In one order, so that two imports cannot wait for each other's rows.
        let files = files.sorted { $0.name < $1.name }
        let rows = try await database.run(
            Statement(Queries.beginPictures, [.textArray(files.map(\.name)), .textArray(files.map(\.key))]))
        return Set(try rows.list { try $0.text(0) })
    }

    /// Takes back the upload of a refused request. If nothing else needs the file, `remove` deletes the caller's copy while
    /// nobody can upload it again, and then the nodes are told to look for theirs.
    public func abandonUpload(_ name: String, remove: () async -> Void) async throws(StoreError) {
        guard try await database.run(Statement(Queries.abandon, [.text(name)])).first?.bool(0) == true else { return }
        await remove()
        try await database.run(Statement(Queries.hasten, [.text(name)]))
    }

    /// Gives out files that a node is to remove from the storage that it reaches, within half a minute. What it does not report as removed
    /// is given out again. Nothing is given out during a backup.
    /// - Parameter delay: how long a deleted file is kept before it is given out. Meanwhile it counts as removed.
    public func takeDoomed(for node: UInt16, after delay: Duration = .zero) async throws(StoreError) -> [Doomed] {
        try await database.run(
            Statement(
                Queries.take,
                [
                    .int(Int(node)), .int(Self.pieceSize), .int(delay.components.seconds),
                    .timestamp(database.purgeCutoff),
                ])
        ).list { row in
            Doomed(name: try row.text(0), key: try row.text(1))
        }
    }

    /// Applies a shortened delay to the files that are already waiting.
    public func limitDelay(to delay: Duration) async throws(StoreError) {
        // Counted from a clock that is behind, the delay would be over as soon as that is corrected.
        guard delay == .zero || ![.wentBack, .postgres].contains(database.clock.status.problem) else { return }
        try await database.run(Statement(Queries.limitDelay, [.int(delay.components.seconds)]))
    }

    /// The node's storage has these files no more.
    /// - Parameter isShared: nor has that of any other node; else the others look, too.
    public func removed(_ names: [String], by node: UInt16, isShared: Bool) async throws(StoreError) {
        try await database.run(Statement(Queries.removed, [.textArray(names), .int(Int(node)), .bool(isShared)]))
    }

    /// Forgets files that every node has seen to, after their time.
    public func forgetRemoved() async throws(StoreError) {
        try await database.run(Statement(Queries.forget, [.timestamp(database.purgeCutoff)]))
    }

    enum Queries {
        // Only pictures share their names, so only they are counted again. One that a repeat counts twice goes a day later at worst.
        static let begin = PreparedQuery(
            "files.begin",
            """
            SELECT CASE WHEN $2 NOT LIKE 'images/%' AND EXISTS (
                SELECT FROM files WHERE name = $1 AND removal = 0 AND holds > 0 AND due > now() + interval '23 hours'
            ) THEN true ELSE begin_upload($1, $2) END
            """, [.text, .text], repeatable: true)

        // An attachment's id is new, so only a repeat of the statement finds its row.
        static let beginAll = PreparedQuery(
            "files.beginAll",
            """
            INSERT INTO files (name, key, holds, due) SELECT *, 1, now() + interval '1 day' FROM unnest($1, $2)
            ON CONFLICT (name) DO NOTHING
            """, [.textArray, .textArray], repeatable: true)

        static let beginPictures = PreparedQuery(
            "files.beginPictures", "SELECT name FROM unnest($1, $2) AS f (name, key) WHERE NOT begin_upload(name, key)",
            [.textArray, .textArray], repeatable: true)

        static let abandon = PreparedQuery("files.abandon", "SELECT abandon_upload($1)", [.text], repeatable: false)

        static let hasten = PreparedQuery(
            "files.hasten", "UPDATE files SET due = now() WHERE name = $1 AND removal = 1", [.text], repeatable: false)

        // A node that was away looks for what others have removed meanwhile as soon as it is back, and not when the row is due to go.
        // A delayed file is marked as removed, but by no node. Like all such files, it is given out an hour before it is due.
        // It goes by the purge cutoff, like an unused upload. What somebody has deleted does not wait for that.
        static let take = PreparedQuery(
            "files.take",
            """
            WITH chosen AS (
                SELECT name, key LIKE 'images/%' AND removal = 0 AND is_picture_shown(name) AS is_shown,
                    removal = 0 AND $3 > 0 AS is_delayed
                FROM files
                WHERE due <= now() + interval '1 hour' AND (due <= now() OR removal = 2) AND NOT ($1 = ANY (seen_to_by))
                    AND CASE WHEN removal = 0 AND holds > 0 THEN due <= $4
                        WHEN removal = 2 AND seen_to_by = '{}' THEN due <= $4 + interval '1 hour' ELSE true END
                    AND (SELECT pg_try_advisory_xact_lock_shared(\(BackupStore.removalLock)))
                ORDER BY due LIMIT $2 FOR UPDATE SKIP LOCKED
            ), kept AS (DELETE FROM files f USING chosen c WHERE f.name = c.name AND c.is_shown),
            delayed AS (
                UPDATE files f SET removal = 2, due = \(delayedDue("$3")) FROM chosen c
                WHERE f.name = c.name AND NOT c.is_shown AND c.is_delayed
            )
            UPDATE files f SET removal = 1, due = now() + interval '1 minute' FROM chosen c
            WHERE f.name = c.name AND NOT c.is_shown AND NOT c.is_delayed RETURNING f.name, f.key
            """, [.int2, .int4, .int8, .timestamptz])

        static let limitDelay = PreparedQuery(
            "files.limitDelay",
            "UPDATE files SET due = \(delayedDue("$1")) WHERE removal = 2 AND due > \(delayedDue("$1"))",
            [.int8], repeatable: true)

        private static func delayedDue(_ seconds: String) -> String {
            "now() + make_interval(hours => 1, secs => \(seconds))"
        }

        // The row goes an hour after the last of those that live has looked, and not before all have.
        static let removed = PreparedQuery(
            "files.removed",
            """
            WITH members AS (
                SELECT id, heartbeat_at > now() - interval '10 seconds' AS is_living FROM nodes WHERE state <> 'removed'
            ), seen AS (
                SELECT name, CASE WHEN $3 THEN ARRAY(SELECT id FROM members) ELSE seen_to_by END || $2 AS nodes FROM files
                WHERE name = ANY ($1)
            ), forgotten AS (DELETE FROM lost_files WHERE key IN (SELECT key FROM files WHERE name = ANY ($1)))
            UPDATE files f SET removal = 2, seen_to_by = seen.nodes,
                due = now() + CASE WHEN EXISTS (SELECT FROM members WHERE is_living AND id <> ALL (seen.nodes))
                    THEN interval '0' ELSE interval '1 hour' END
            FROM seen WHERE f.name = seen.name AND f.removal = 1
            """, [.textArray, .int2, .bool])

        static let forget = PreparedQuery(
            "files.forget",
            """
            DELETE FROM files f WHERE removal = 2 AND due <= $1
                AND NOT EXISTS (SELECT FROM nodes WHERE state <> 'removed' AND id <> ALL (f.seen_to_by))
            """, [.timestamptz])
    }
}
