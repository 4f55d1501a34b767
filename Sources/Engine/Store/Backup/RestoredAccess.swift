import FluxCore
import Logging

/// Carries what has been revoked since a backup from the replaced database to the restored one, by each table's `RestoreRule`.
///
/// It only reads the replaced database, and changes the restored one in one transaction. No node may run on either.
package struct RestoredAccess: Sendable {
    package struct Outcome: Sendable {
        /// How many rows of each kind have changed. Kinds without a change are left out.
        package var changes: [(label: String, count: Int)] = []
        /// Why revoked access may be back. Nil if everything was carried over.
        package var gap: String?
        /// The guilds and channels of which the replaced database has kept nothing, so that they return as they were.
        package var purgedCount = 0
    }

    package static let checklist = """
        Check the administrators, the locked and deleted accounts, and `flux config shared`. Ask owners to repeat their bans, kicks, \
        changes of permissions and deletions of messages, invites and webhooks. Tell people that old passwords, logins and tokens \
        work again, and that their later blocks are gone.
        """

    /// Other rules read these tables or add rows that refer to them, so they come first.
    private static let first = [
        "users", "applications", "guilds", "channels", "roles", "members", "logins", "identities", "oauth_grants",
    ]
    /// Ending a login locks nobody out, so it holds even after an intruder.
    private static let logouts = ["logins", "refresh_tokens", "remote_logins"]
    /// These show how the two databases are related.
    private static let history = [
        "rollbacks", "server_orders", "nodes", "lanes", "sealing", "signing_keys", "push_key",
    ]

    private let restored: Database
    private let logger: Logger

    /// - Parameter restored: a pool of one connection.
    package init(_ restored: Database, logger: Logger) { (self.restored, self.logger) = (restored, logger) }

    /// A gap is also stored, for the administrators.
    /// - Parameter replaced: a pool of one connection, or nil if that database is gone. Damage in it makes a gap, and no error.
    package func carryOver(from replaced: Database?, onlyLogouts: Bool) async throws(StoreError) -> Outcome {
        var outcome = Outcome(gap: "the database from before the restore was not at hand")
        var shapes: [String: ReplacedRows.Shape] = [:]
        do throws(StoreError) {
            if let replaced { shapes = try await ReplacedRows.shapes(in: replaced) }
        } catch {
            outcome.gap = "the replaced database could not be read (\(error))"
        }
        if let replaced, shapes["users"] != nil {
            // The rules are written for this build's schema.
            try await Migrator().migrate(restored, logger: logger)
            var rows = try await ReplacedRows(from: replaced, shapes: shapes, to: restored)
            outcome = try await carryOver(&rows, onlyLogouts: onlyLogouts)
        }
        if let gap = outcome.gap, try await restored.hasTable("server_orders") {
            try await AdminState(restored).give(.restoredAccess, id: Snowflake(0), text: gap, seconds: 7 * 86_400)
        }
        return outcome
    }

    /// Why the last restore may have given revoked access back. Nil if it has not, or was over a week ago.
    package static func gap(in database: Database) async throws(StoreError) -> String? {
        guard try await database.hasTable("server_orders") else { return nil }
        return try await AdminState(database).current()[.restoredAccess]?["text"]?.stringValue
    }

    private func carryOver(_ rows: inout ReplacedRows, onlyLogouts: Bool) async throws(StoreError) -> Outcome {
        var tables = Self.first.flatMap { name in Table.all.filter { $0.name == name } }
        tables += Table.all.filter { !Self.first.contains($0.name) && $0.restore?.steps.isEmpty == false }
        for copy in tables.flatMap(\.copies) + Self.history.map({ RestoreRule.Copy($0) }) { try await rows.make(copy) }

        guard let facts = try await restored.transaction(Self.comparison, timeout: ReplacedRows.timeout).last?.first
        else { throw .corrupt("the databases cannot be compared") }
        var gaps: [String] = []
        let isOlder = try facts.bool("is_older")
        if onlyLogouts || isOlder {
            tables = tables.filter { Self.logouts.contains($0.name) }
            gaps.append(
                onlyLogouts
                    ? "the operator chose --undo-revocations" : "the replaced database was older than the backup")
        } else if let time = try facts.optionalTimestamp("unseen_from") {
            gaps.append("the replaced database had lost the changes after \(time.iso8601.prefix(19))Z")
        }
        let damaged = tables.filter { table in table.copies.contains { rows.damage[$0.name] != nil } }.map(\.name)
        if let error = rows.damage.values.first, !damaged.isEmpty {
            gaps.append("the replaced database's \(damaged.joined(separator: ", ")) could not be read (\(error))")
        }
        tables = tables.filter { !damaged.contains($0.name) }

        let unreadable = try facts.bool("has_same_key") ? [] : SealedColumn.all.filter { $0.condition == "true" }
        var plan: [(label: String?, statement: Statement)] = [(nil, Self.approving)]
        if tables.first?.name == "users" { plan += try await forgetting().map { (nil, $0) } }
        for table in tables { plan += Self.plan(table, rows, unreadable: unreadable.filter { $0.table == table.name }) }
        plan += [(nil, rows.dropping), (nil, Statement(restoring: "DROP TABLE pg_temp.restore_times"))]
        let statements = plan.map(\.statement)
        // One by one, because a connection whose pipeline waits behind a long statement would count as dead.
        let counts = try await restored.transaction(timeout: ReplacedRows.timeout) { transaction throws(StoreError) in
            var counts: [Int] = []
            for statement in statements { counts.append(try transaction.run(statement).affectedCount) }
            return counts
        }

        var outcome = Outcome(gap: gaps.isEmpty ? nil : gaps.joined(separator: ", and "))
        outcome.purgedCount = try facts.integer("purged")
        for case (let label?, let count) in zip(plan.map(\.label), counts) where count > 0 {
            let former = outcome.changes.last?.label == label ? outcome.changes.removeLast().count : 0
            outcome.changes.append((label, former + count))
        }
        return outcome
    }

    /// What the deletion of an account does besides its triggers.
    private func forgetting() async throws(StoreError) -> [Statement] {
        try await restored.run(Statement(restoring: RestoreRule.deletedAccounts), timeout: ReplacedRows.timeout)
            .list { try $0.id(0) }.map(Statement.forgetPerson)
    }

    private static func plan(_ table: Table, _ rows: ReplacedRows, unreadable: [SealedColumn])
        -> [(label: String?, statement: Statement)]
    {
        guard let rule = table.restore, let columns = rows.filled["newer_" + table.name],
            let key = rule.key ?? rows.own[table.name]?.key, key.allSatisfy(columns.contains)
        else { return [] }
        // Rows that are added lose such a secret as after a lost key.
        let losses = unreadable.compactMap { column -> RestoreRule.Step? in
            guard case .set(let assignments) = column.loss, columns.contains(column.name) else { return nil }
            return .tidy("UPDATE newer_\(table.name) SET \(assignments)")
        }
        return (losses + rule.steps).compactMap { step in
            step.sql(for: table.name, key: key, columns: columns, unreadable: unreadable).map {
                (step.isCounted ? rule.label : nil, Statement(restoring: $0))
            }
        }
    }

    /// A dump's snapshot is a little later than its start. What it has must not count as lost, or a later restore would not judge it.
    package func lostTime(after begun: Timestamp) async throws(StoreError) -> Timestamp {
        let rows = try await restored.run(
            Statement(restoring: "SELECT \(Self.lastWrite)"), timeout: ReplacedRows.timeout)
        return max(begun, try rows.first?.optionalTimestamp(0) ?? begun)
    }

    private static let lastWrite = """
        greatest((SELECT max(last_used_at) FROM logins), (SELECT max(created_at) FROM users),
            (SELECT max(performed_at) FROM performed_commands), (SELECT max(created_at) FROM channel_log))
        """

    /// An account that comes along needs no approval. Compiling the long conditions would take longer than running them.
    private static let approving = Statement(
        restoring: "SELECT set_config('flux.approved', 'on', true), set_config('jit', 'off', true)")

    /// A replaced database that was itself restored from an earlier backup lacks rows that nobody has revoked. But it has the
    /// revocations that were carried over to it, unless that restore noted a gap. Then it counts as older, like a disk's snapshot,
    /// because its permissions would undo the backup's own revocations.
    private static let comparison = [
        "DROP TABLE IF EXISTS pg_temp.restore_times",
        """
        CREATE TEMPORARY TABLE restore_times AS SELECT
            coalesce((SELECT min(lost_from) FROM newer_rollbacks WHERE id NOT IN (SELECT id FROM rollbacks)), 'infinity') AS seen_until,
            \(lastWrite) AS backup_at
        """,
        """
        SELECT CASE WHEN seen_until < backup_at THEN seen_until END AS unseen_from,
            seen_until = 'infinity' AND (
                EXISTS (SELECT FROM users t WHERE NOT EXISTS (SELECT FROM newer_users WHERE id = t.id)) AND EXISTS (SELECT FROM newer_users)
                OR EXISTS (SELECT FROM lanes t JOIN newer_nodes n ON n.id = t.node WHERE t.incarnation > n.incarnation)
                OR EXISTS (SELECT FROM lanes t JOIN newer_lanes n USING (node, incarnation, lane, gen) WHERE t.batch > n.batch)
            ) OR (seen_until < backup_at) IS TRUE AND (
                EXISTS (SELECT FROM newer_rollbacks WHERE NOT is_restore AND lost_from < backup_at AND id NOT IN (SELECT id FROM rollbacks))
                OR EXISTS (SELECT expires_at FROM newer_server_orders WHERE name = '\(AdminState.Name.restoredAccess.rawValue)'
                    EXCEPT SELECT expires_at FROM server_orders)
            ) AS is_older,
            (SELECT count(*) FROM guilds t WHERE deleted_at IS NULL AND NOT (\(RestoreRule.Scope.guild("id"))))
                + (SELECT count(*) FROM channels t WHERE deleted_at IS NULL AND kind NOT IN (10, 11, 12) AND \(RestoreRule.Scope.guild)
                    AND NOT (\(RestoreRule.Scope.channel("id")))) AS purged,
            NOT EXISTS (SELECT FROM newer_sealing) OR EXISTS (SELECT FROM sealing JOIN newer_sealing USING (data_key))
                OR EXISTS (SELECT FROM signing_keys JOIN newer_signing_keys USING (private_key))
                OR EXISTS (SELECT FROM push_key JOIN newer_push_key USING (pem)) AS has_same_key
        FROM restore_times
        """,
    ].map(Statement.init(restoring:))
}

extension Table {
    /// What its rule reads of the replaced database.
    fileprivate var copies: [RestoreRule.Copy] { restore?.copies ?? [RestoreRule.Copy(name)] }
}
