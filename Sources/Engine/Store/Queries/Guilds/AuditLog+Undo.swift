import FluxCore

/// The audit entries as an undo reads and marks them.
extension AuditLog {
    /// The entries of a selection that have not been undone, newest first, and one more than the limit if there are more.
    /// - Returns: nil if the selection names an entry that does not exist.
    package func entries(_ selection: UndoSelection, of guildID: GuildID) async throws(StoreError) -> [AuditEntry]? {
        switch selection {
        case .entry(let id):
            guard let entry = try await entries([id], of: guildID).first else { return nil }
            let request = entry.requestID ?? id
            return try await read(UndoQueries.ofRequest, [.id(guildID), .id(Self.start(of: request)), .id(request)])
        case .person: return try await read(UndoQueries.ofPerson, Self.values(of: selection, in: guildID))
        }
    }

    /// A person's entries in a selection about roles, their holders, overwrites, new channels and threads, also those that have been undone.
    /// Of a single request, it returns all. Newest first.
    package func accessEntries(_ selection: UndoSelection, of guildID: GuildID) async throws(StoreError) -> [AuditEntry]
    {
        guard case .person = selection else { return try await entries(selection, of: guildID) ?? [] }
        return try await read(UndoQueries.ofAccess, Self.values(of: selection, in: guildID))
    }

    /// A person's entries in a selection that give or take roles or add a bot, also those that have been undone. It leaves out those
    /// about people who have no entries of their own. Of a single request, it returns all.
    func grants(_ selection: UndoSelection, of guildID: GuildID) async throws(StoreError) -> [AuditEntry] {
        guard case .person = selection else { return try await entries(selection, of: guildID) ?? [] }
        return try await read(UndoQueries.ofGrants, Self.values(of: selection, in: guildID))
    }

    private static func values(of selection: UndoSelection, in guildID: GuildID) -> [SQLValue] {
        guard case .person(let userID, let since, let until) = selection else { return [] }
        let first = Snowflake.lowest(atMilliseconds: since.milliseconds)
        return [.id(guildID), .id(start(of: first)), .id(until ?? .maximum), .id(userID), .id(first)]
    }

    /// Newest first.
    func entries(_ ids: [Snowflake], of guildID: GuildID) async throws(StoreError) -> [AuditEntry] {
        try await read(UndoQueries.byID, [.id(guildID), .ids(ids)])
    }

    /// The ids of the entries that ban each of these users, without those that an undo has made or undone.
    package func bans(of userIDs: [UserID], in guildID: GuildID) async throws(StoreError) -> [UserID: [Snowflake]] {
        var found: [UserID: [Snowflake]] = [:]
        for row in try await database.run(Statement(UndoQueries.bans, [.ids(userIDs), .id(guildID)])) {
            found[try row.id("wanted_id"), default: []].append(try row.id(0))
        }
        return found
    }

    /// No entry of a request is older than this, because a plan mints its ids in one turn of the loop.
    private static func start(of requestID: Snowflake) -> Snowflake {
        .lowest(atMilliseconds: requestID.timestampMilliseconds - 10_000)
    }

    private func read(_ query: PreparedQuery, _ values: [SQLValue]) async throws(StoreError) -> [AuditEntry] {
        let rows = try await database.run(Statement(query, values))
        return try rows.map { row throws(StoreError) -> AuditEntry? in
            guard let json = try? JSON.parse(row.secretBytes(0, of: .auditEntry)) else { throw .corrupt("audit entry") }
            // An entry with an unknown action is left out.
            var entry = AuditEntry(json: json)
            entry?.requestID = try row.optionalID(1)
            return entry
        }.compactMap(\.self)
    }

    enum UndoQueries {
        static let byID = PreparedQuery(
            "auditLog.byID",
            "SELECT body, request_id FROM audit_entries WHERE guild_id = $1 AND id = ANY ($2) ORDER BY id DESC",
            [.int8, .int8Array])
        static let ofRequest = PreparedQuery(
            "auditLog.ofRequest",
            """
            SELECT body, request_id FROM audit_entries
            WHERE guild_id = $1 AND id BETWEEN $2 AND $3 AND coalesce(request_id, id) = $3 AND undone_by IS NULL
            ORDER BY id DESC
            """, [.int8, .int8, .int8])
        static let ofPerson = personal("ofPerson", where: "undone_by IS NULL")
        // A regular expression would cost several times as much as the rest.
        static let ofGrants = personal(
            "ofGrants",
            where: """
                action IN (25, 28) AND split_part(split_part(body::text, '"target_id":"', 2), '"', 1) IN (
                    SELECT user_id::text FROM audit_entries WHERE guild_id = $1 AND id >= $2 GROUP BY user_id)
                """)
        static let ofAccess = personal(
            "ofAccess", where: "action IN (10, 13, 14, 15, 25, 30, 31, 32, 110, 111) AND request_id IS NOT NULL")

        private static func personal(_ name: String, where condition: String) -> PreparedQuery {
            PreparedQuery(
                "auditLog.\(name)",
                """
                SELECT body, request_id FROM audit_entries
                WHERE guild_id = $1 AND id BETWEEN $2 AND $3 AND user_id = $4 AND coalesce(request_id, id) >= $5 AND \(condition)
                ORDER BY id DESC LIMIT \(UndoSelection.entryLimit + 1)
                """, [.int8, .int8, .int8, .int8, .int8])
        }

        // With `= ANY`, and statistics from before a wave of bans, Postgres would read all of the guild's.
        static let bans = PreparedQuery.forEach(
            "auditLog.bans", order: nil, [.int8],
            """
            SELECT id FROM audit_entries
            WHERE action = 22 AND guild_id = $2 AND substring(body::text FROM '"target_id":"([0-9]+)"') = wanted.id::text
                AND undone_by IS NULL AND position('"undo_id":' IN body::text) = 0 OFFSET 0
            """)
        static let mark = PreparedQuery(
            "auditLog.markUndone", "UPDATE audit_entries SET undone_by = $3 WHERE guild_id = $1 AND id = ANY ($2)",
            [.int8, .int8Array, .int8])
    }
}

extension Statement {
    /// It belongs in the transaction that undoes the entries.
    package static func markUndone(_ entryIDs: [Snowflake], by undo: Undo) -> Statement {
        Statement(AuditLog.UndoQueries.mark, [.id(undo.guildID), .ids(entryIDs), .id(undo.id)])
    }
}
