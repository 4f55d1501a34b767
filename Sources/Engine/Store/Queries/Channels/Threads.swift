import FluxCore

/// Threads and posts in Postgres, whether or not their guild holds them in memory.
package struct Threads: Sendable {
    /// A page of a channel's archived threads.
    package enum Page: Sendable {
        /// By the time of archiving, the latest first.
        case all(arePrivate: Bool, before: Timestamp?)
        /// The private threads that somebody has joined or reads as staff, by falling id.
        /// - Parameter staffOf: the bots whose threads they read as staff.
        case joined(by: UserID, staffOf: Set<UserID>, isModerator: Bool, before: ChannelID?)
    }

    private static let pieceSize = 500
    /// As many as can be active at once.
    private static let archivedTogetherLimit = 1_000

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// The threads among these channels, in the same order, each with its members and the head of its log.
    package func batch(_ ids: [ChannelID]) async throws(StoreError) -> [Channel] {
        var found: [ChannelID: Channel] = [:]
        for start in stride(from: 0, to: ids.count, by: Self.pieceSize) {
            let piece = SQLValue.ids(ids[start...].prefix(Self.pieceSize))
            let answers = try await database.lookUp([
                Statement(Queries.batch, [piece]), Statement(Queries.members, [piece]),
            ])
            var batch = try answers[0].map(ThreadRow.columns.read)
            try ThreadRow.read(members: Array(answers[1]), into: &batch)
            for thread in batch {
                found[thread.id] = thread
            }
        }
        return ids.compactMap { found[$0] }
    }

    /// The same for several callers. A thread that they share is read once.
    package func batch(lists: [[ChannelID]]) async throws(StoreError) -> [[ChannelID]: [Channel]] {
        let threads = try await batch(Array(Set(lists.joined())))
        let byID = Dictionary(threads.map { ($0.id, $0) }) { first, _ in first }
        return Dictionary(lists.map { list in (list, list.compactMap { byID[$0] }) }) { first, _ in first }
    }

    /// Every thread of a channel, by growing id.
    package func all(in parent: ChannelID) async throws(StoreError) -> [Channel] {
        try await batch(ids(Queries.all, [.id(parent)]))
    }

    /// The next page begins before the time of this one's last thread, so a page never ends among threads that were archived together.
    /// It is shorter than the limit then, or longer if they alone exceed it.
    package func archived(_ page: Page, in parent: ChannelID, limit: Int) async throws(StoreError)
        -> (threads: [Channel], hasMore: Bool)
    {
        var threads = try await batch(ids(of: page, in: parent, limit: limit + 1))
        guard threads.count > limit else { return (threads, false) }
        guard case .all = page else { return (threads.dropLast(), true) }
        let edge = threads[limit].thread?.changedAt
        guard threads[0].thread?.changedAt == edge else {
            return (threads.filter { $0.thread?.changedAt != edge }, true)
        }
        threads = try await batch(ids(of: page, in: parent, limit: Self.archivedTogetherLimit + 1))
        let together = threads.prefix(Self.archivedTogetherLimit).filter { $0.thread?.changedAt == edge }
        return (together, together.count < threads.count)
    }

    private func ids(of page: Page, in parent: ChannelID, limit: Int) async throws(StoreError) -> [ChannelID] {
        switch page {
        case .all(let arePrivate, let before):
            try await ids(Queries.archived, [.id(parent), .bool(arePrivate), .timestamp(before), .int(limit)])
        case .joined(let user, let starters, let isModerator, let before):
            try await ids(
                Queries.joined, [.id(parent), .id(user), .id(before), .int(limit), .ids(starters), .bool(isModerator)])
        }
    }

    /// The threads among these channels. `isOpen` says that one is public, or that the user reads it as a member or as staff.
    package func places(of ids: [ChannelID], for user: UserID) async throws(StoreError) -> [(
        id: ChannelID, parent: ChannelID, isOpen: Bool
    )] {
        guard !ids.isEmpty else { return [] }
        return try await database.lookUp(Statement(Queries.places, [.ids(ids), .id(user)]))
            .map { row throws(StoreError) in (try row.id(0), try row.id(1), try row.bool(2)) }
    }

    /// Adds to a member's visible channels those of these threads that they see, each with the permissions of its channel.
    package func adding(_ ids: [ChannelID], to visible: [ChannelID: Permissions], of user: UserID)
        async throws(StoreError) -> [ChannelID: Permissions]
    {
        var all = visible
        for thread in try await places(of: Set(ids).filter { visible[$0] == nil }, for: user) {
            if let held = visible[thread.parent], thread.isOpen || held.contains(.manageThreads) {
                all[thread.id] = held
            }
        }
        return all
    }

    /// The channels and threads from which a guild has reports.
    package func reported(in guild: GuildID) async throws(StoreError) -> [ChannelID] {
        try await ids(Queries.reported, [.id(guild)])
    }

    /// Unloads the archived threads in which nothing has happened for a day. Posts are left to their guild, which stores their heads.
    package func unloadQuiet() async throws(StoreError) {
        let quiet = try await ids(Queries.quiet, [])
        for start in stride(from: 0, to: quiet.count, by: Self.pieceSize) where !Task.isCancelled {
            try await database.run(Statement(Queries.unloadQuiet, [.ids(quiet[start...].prefix(Self.pieceSize))]))
        }
    }

    /// Marks a piece of the threads of channels that are being purged as deleted. Returns how many.
    func deleteOrphans() async throws(StoreError) -> Int { try await ids(Queries.deleteOrphans, []).count }

    private func ids(_ query: PreparedQuery, _ parameters: [SQLValue]) async throws(StoreError) -> [ChannelID] {
        try await database.run(Statement(query, parameters)).map { row throws(StoreError) in try row.id(0) }
    }

    enum Queries {
        static let batch = PreparedQuery.forEach(
            "threads.batch", order: nil, [], "\(ThreadRow.all) AND c.id = wanted.id LIMIT 1")

        static let members = PreparedQuery.forEach(
            "threads.members", order: nil, [],
            "SELECT thread_id, user_id, joined_at, only_follows FROM thread_members WHERE thread_id = wanted.id OFFSET 0"
        )

        static let all = PreparedQuery(
            "threads.all",
            "SELECT id FROM channels WHERE parent_id = $1 AND deleted_at IS NULL AND kind IN (10, 11, 12) ORDER BY id",
            [.int8])

        private static let stands = "(SELECT deleted_at FROM channels WHERE id = t.id) IS NULL"

        static let archived = PreparedQuery(
            "threads.archived",
            """
            SELECT id FROM (
                SELECT id, changed_at FROM threads
                WHERE parent_id = $1 AND archived AND is_private = $2 AND changed_at < coalesce($3, 'infinity')
                ORDER BY changed_at DESC, id DESC OFFSET 0) t
            WHERE \(stands) ORDER BY changed_at DESC, id DESC LIMIT $4
            """, [.int8, .bool, .timestamptz, .int4])

        static let joined = PreparedQuery(
            "threads.joined",
            """
            SELECT t.id FROM (
                SELECT thread_id FROM thread_members WHERE user_id = $2 AND ($6 OR NOT only_follows)
                UNION
                SELECT c.id FROM unnest($5) AS starter (id) CROSS JOIN LATERAL (
                    SELECT id FROM channels WHERE owner_id = starter.id AND guild_id IS NOT NULL OFFSET 0) c) m
            CROSS JOIN LATERAL (SELECT * FROM threads WHERE id = m.thread_id OFFSET 0) t
            WHERE ($3 IS NULL OR m.thread_id < $3) AND t.parent_id = $1 AND t.archived AND t.is_private AND \(stands)
            ORDER BY m.thread_id DESC LIMIT $4
            """, [.int8, .int8, .int8, .int4, .int8Array, .bool])

        static let places = PreparedQuery.forEach(
            "threads.places", order: nil, [.int8],
            """
            SELECT id, parent_id, kind <> 12 OR reads_private_thread(c.id, $2)
            FROM channels c WHERE id = wanted.id AND kind BETWEEN 10 AND 12 AND deleted_at IS NULL LIMIT 1
            """)

        static let reported = PreparedQuery(
            "threads.reported",
            "SELECT DISTINCT channel_id FROM reports WHERE guild_id = $1 AND channel_id IS NOT NULL", [.int8])

        private static let isQuiet = "t.archived AND t.changed_at < now() - interval '1 day'"

        static let quiet = PreparedQuery(
            "threads.quiet",
            """
            SELECT id FROM channels c JOIN threads t USING (id)
            WHERE c.guild_id IS NOT NULL AND NOT c.is_unloaded AND \(isQuiet) AND NOT EXISTS (SELECT FROM posts WHERE id = c.id)
            LIMIT 1000000
            """)

        // The lock makes Postgres check again a thread that is being unarchived. It waits for no lane, so it cannot deadlock with one.
        static let unloadQuiet = PreparedQuery(
            "threads.unloadQuiet",
            """
            UPDATE channels SET is_unloaded = true WHERE id = ANY (ARRAY(
                SELECT c.id FROM channels c JOIN threads t ON t.id = c.id WHERE c.id = ANY ($1) AND \(isQuiet)
                    AND NOT EXISTS (SELECT FROM channel_log WHERE channel_id = c.id AND created_at > now() - interval '1 day')
                FOR NO KEY UPDATE SKIP LOCKED))
            """, [.int8Array])

        static let deleteOrphans = PreparedQuery(
            "threads.deleteOrphans",
            """
            UPDATE channels SET deleted_at = now() WHERE id = ANY (ARRAY(
                SELECT t.id FROM channels p CROSS JOIN LATERAL (
                    SELECT id FROM channels WHERE parent_id = p.id AND deleted_at IS NULL AND kind IN (10, 11, 12)
                    LIMIT \(pieceSize) FOR NO KEY UPDATE SKIP LOCKED) t
                WHERE p.deleted_at IS NOT NULL AND NOT p.is_kept AND p.kind NOT IN (10, 11, 12) LIMIT \(pieceSize)))
            RETURNING id
            """)
    }
}
