import FluxCore
import FluxStore

/// Imports of members' numbers. A running plugin applies them between two handlers, because its cache or its buffered writes
/// would otherwise undo them. Until then they wait in `guild_plugins.imports`.
extension PluginStore {
    private static let waitingImports = 20

    /// What an import would change now, as the route's response, and how many bytes of storage that may add.
    func preview(_ values: MemberImport, in run: PluginRun) async throws -> (result: JSON, bytes: Int) {
        let row = try await database.run(run.statement(Self.previewImport, .json(values.stored.encoded())))[0]
        return (try JSON.parse(row.json(0)), try row.integer(1))
    }

    /// Stores an import with its audit entry, and applies it unless the plugin runs. Returns false if too many wait already.
    func add(_ values: MemberImport, in run: PluginRun, entry: AuditEntry?) async throws -> Bool {
        let stored = values.stored.encoded()
        return try await database.transaction { transaction throws(StoreError) in
            let rows = try transaction.run([
                run.statement(Self.addPlugin), run.statement(Self.addImport, .json(stored)),
            ])
            guard rows[1].affectedCount == 1 else { return false }
            if let entry { _ = try transaction.run(.insertAuditEntry(entry)) }
            if try !rows[1][0].bool(0) { _ = try transaction.run(Self.applyingImports(in: run)) }
            return true
        }
    }

    /// No handler may be running, and the run must have committed its changes.
    func applyImports(in run: PluginRun) async throws {
        let lock = run.statement(Self.lockImports, .int(run.number))
        guard try await !database.run(lock).isEmpty else { return }
        try await database.transaction { transaction throws(StoreError) in
            if try !transaction.run(lock).isEmpty { _ = try transaction.run(Self.applyingImports(in: run)) }
        }
    }

    /// For a transaction that has locked the plugin's row.
    static func applyingImports(in run: PluginRun) -> [Statement] {
        [Statement(lockTimeout), run.statement(lockImported), run.statement(applyImport), run.statement(clearImports)]
    }

    private static let addPlugin = query(
        "addPlugin", "INSERT INTO guild_plugins (guild_id, plugin_id) VALUES ($1, $2) ON CONFLICT DO NOTHING")
    private static let addImport = query(
        "addImport",
        """
        UPDATE guild_plugins SET imports = array_append(imports, $3), revision = revision + running::integer
        WHERE \(ownRows) AND cardinality(imports) < \(waitingImports) RETURNING running
        """, .json)
    private static let lockImports = query(
        "lockImports",
        "SELECT FROM guild_plugins WHERE \(ownRows) AND run = $3 AND cardinality(imports) > 0 FOR NO KEY UPDATE", .int8)
    private static let clearImports = query(
        "clearImports", "UPDATE guild_plugins SET imports = '{}' WHERE \(ownRows) AND cardinality(imports) > 0")

    private static let waiting = "(SELECT imports FROM guild_plugins WHERE \(ownRows))"

    /// The numbers of an array of imports. That of a claimed author is their claimant's.
    private static func given(_ imports: String) -> String {
        """
        given AS MATERIALIZED (
            SELECT i.place, i.key, i.replaces, v.id::bigint, v.number::bigint,
                coalesce((SELECT claimed_by FROM imported_authors
                    WHERE guild_id = $1 AND user_id = v.id::bigint AND granted IS NOT NULL), v.id::bigint) AS user_id
            FROM (SELECT place, item, item->>'key' AS key, (item->>'replace')::boolean AS replaces
                FROM unnest(\(imports)) WITH ORDINALITY u (item, place) OFFSET 0) i,
                ROWS FROM (json_array_elements_text(item->'user_ids'), json_array_elements_text(item->'numbers')) v (id, number))
        """
    }

    /// For each member, the highest number since the last import that replaces, if it changes what is stored.
    private static let changes = """
        ranked AS (SELECT *, max(place) FILTER (WHERE replaces) OVER (PARTITION BY key, user_id) AS replaced_at FROM given),
        changes AS (
            SELECT g.*, d.number AS old FROM (
                SELECT DISTINCT ON (key, user_id) * FROM ranked WHERE place >= coalesce(replaced_at, 0)
                ORDER BY key, user_id, number DESC, id) g
            LEFT JOIN LATERAL (SELECT number FROM plugin_data WHERE \(ownRows) AND user_id = g.user_id AND key = g.key LIMIT 1) d ON true
            WHERE (d.number IS NULL OR g.number > d.number OR g.number < d.number AND replaced_at IS NOT NULL)
                AND (SELECT is_deleted_person(is_bot, username) FROM users WHERE id = g.user_id) IS NOT TRUE)
        """

    private static let previewImport = query(
        "previewImport",
        """
        WITH \(given("ARRAY[$3]")), \(changes)
        SELECT json_build_object('changed', count(*),
            'waiting', count(*) FILTER (WHERE (SELECT true FROM members m WHERE m.guild_id = $1 AND m.user_id = c.user_id) IS NULL),
            'changes', ARRAY(SELECT json_build_object('user_id', id::text, 'old_value', old::numeric, 'new_value', number)
                FROM changes ORDER BY number DESC, id LIMIT 100)),
            coalesce(sum(\(ValueKey.rowBytes) + octet_length(key) + length(number::text)) FILTER (WHERE old IS NULL), 0)
        FROM changes c
        """, .json)

    /// A claim or an account's deletion either comes first and is seen by the import, or waits and finds the new rows.
    private static let lockImported = query(
        "lockImported",
        """
        WITH \(given(waiting))
        SELECT (SELECT count(*) FROM (SELECT FROM imported_authors
                WHERE guild_id = $1 AND user_id = ANY (ARRAY(SELECT id FROM given)) FOR SHARE) a),
            (SELECT count(*) FROM (SELECT FROM users WHERE id = ANY (ARRAY(SELECT user_id FROM given)) FOR SHARE) u)
        """)

    /// A claimant's row records where its number came from, so that undoing the claim takes it back.
    private static let applyImport = query(
        "applyImport",
        """
        WITH \(given(waiting)), \(changes)
        INSERT INTO plugin_data AS d (guild_id, plugin_id, user_id, key, value, number, former_user)
        SELECT $1, $2, user_id, key, to_json(number), number, nullif(id, user_id) FROM changes
        ON CONFLICT (guild_id, plugin_id, user_id, key) DO UPDATE
        SET value = excluded.value, number = excluded.number, former_user = coalesce(d.former_user, excluded.former_user),
            former_value = CASE WHEN d.former_user IS NULL AND excluded.former_user IS NOT NULL THEN d.value ELSE d.former_value END
        """)
}
