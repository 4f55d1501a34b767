/// Undoes what a clock that has gone back leaves in the database.
///
/// Each repair is harmless if it is the present time that is wrong.
///
/// After a jump, jobs with long intervals run at once, which renews keys and certificates.
package struct ClockRepair: Sendable {
    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// It writes nothing if there is nothing to repair.
    package func run() async throws(StoreError) {
        try await resetMessageSpans()
        for query in Self.retries { try await database.run(Statement(query)) }
    }

    /// Reads miss a new message whose id is below the spans' limit. So a limit that is ahead is dropped, and the spans are read again.
    package func resetMessageSpans() async throws(StoreError) { try await database.run(Statement(Self.resetSpans)) }

    private static let resetSpans = PreparedQuery(
        "messageSpans.reset",
        "UPDATE message_span_limit SET complete_below = 0, target = 0 WHERE target > message_span_target()",
        repeatable: true)

    /// No retry waits longer than a day, so a later time was set by a clock that was ahead.
    private static let retries =
        [
            "retentions", "crossposts", "file_copies", "bridge_retries", "orphaned_entries", "push_fanouts",
            "pending_pushes", "reminder_pushes", "remotes", "remote_logins", "plugin_posts", "undos", "removals",
        ].map { repair($0, "due") } + [
            repair("pending_pushes", "leased_until"), repair("acme_certificates", "claimed_until"),
            repair("guild_reservations", "expires_at"),
            repair("moderator_warnings", "due"),
            // A repeating timer is never further away than its interval.
            repair("plugin_timers", "due", where: "due > now() + every * interval '1 second'"),
            // The pause after an order is a tenth of the certificate's life.
            repair("acme_certificates", "retry_at", where: "(retry_at > expires_at OR failures > 0)"),
            // An upload that nothing shows yet gets its day again. A delayed file is left to `StoredFiles.limitDelay`.
            repair(
                "files", "due", to: "now() + CASE WHEN holds > 0 AND removal = 0 THEN interval '1 day' ELSE '0' END",
                where: "(removal < 2 OR seen_to_by <> '{}')"),
        ]

    private static func repair(
        _ table: String, _ column: String, to time: String = "now()", where condition: String = "true"
    ) -> PreparedQuery {
        PreparedQuery(
            "\(table).repair.\(column)",
            "UPDATE \(table) SET \(column) = \(time) WHERE \(column) > now() + interval '25 hours' AND \(condition)",
            repeatable: true)
    }
}
