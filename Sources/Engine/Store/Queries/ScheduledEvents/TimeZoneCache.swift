import FluxCore

/// Postgres's time zones, with their transitions from 2020 until ten years from now. All nodes thus use the same rules.
///
/// It holds at most the zones that Postgres has, about 600 of 1 kB. It is emptied once a day, so that it follows their updates.
package actor TimeZoneCache {
    private let database: Database
    private var names: Set<String> = []
    private var zones: TimeZones = [:]
    private var expiry = Timestamp(microseconds: 0)

    package init(_ database: Database) { self.database = database }

    /// Unknown names are left out.
    package func zones(named wanted: [String]) async throws(StoreError) -> TimeZones {
        guard !wanted.isEmpty else { return [:] }
        if expiry < .now() {
            names = Set(try await database.run(Statement(Queries.names)).first?.texts(0) ?? [])
            (zones, expiry) = ([:], Timestamp.now().adding(seconds: 86_400))
        }
        var found: TimeZones = [:]
        for name in names.intersection(wanted) {
            let zone = if let known = zones[name] { known } else { try await load(name) }
            (zones[name], found[name]) = (zone, zone)
        }
        return found
    }

    private func load(_ name: String) async throws(StoreError) -> ZoneOffsets {
        let transitions = try await database.run(Statement(Queries.transitions, [.text(name)])).list { row in
            ZoneOffsets.Transition(at: try row.timestamp(0), from: try row.int(1), to: try row.int(2))
        }
        guard let first = transitions.first else { throw .corrupt("time zone") }
        return ZoneOffsets(initial: first.to, transitions: Array(transitions.dropFirst()))
    }

    enum Queries {
        // Postgres reads a name such as CET as an abbreviation, whose offset is fixed.
        static let names = PreparedQuery(
            "timeZones.names",
            "SELECT ARRAY(SELECT name FROM pg_timezone_names WHERE name ~ '^[A-Z][\\w+/-]*$' AND (name ~ '/' OR name = 'UTC'))"
        )

        // Postgres has no list of transitions. This finds the days that have one, and then the quarter of an hour. The first row is
        // the initial offset.
        static let transitions = PreparedQuery(
            "timeZones.transitions",
            """
            SELECT at, coalesce(before, after), after FROM (
                SELECT day, after, lag(after) OVER (ORDER BY day) AS before
                FROM generate_series(timestamptz '2020-01-01 00:00Z', now() + interval '10 years', interval '24 hours') day,
                    LATERAL (SELECT \(offset(at: "day")) AS after) o
            ) days, LATERAL (
                SELECT min(step) AS at FROM generate_series(day - interval '24 hours', day, interval '15 minutes') step
                WHERE \(offset(at: "step")) = after
            ) found WHERE before IS DISTINCT FROM after ORDER BY at
            """, [.text])

        private static func offset(at moment: String) -> String {
            "extract(epoch FROM (\(moment) AT TIME ZONE $1) - (\(moment) AT TIME ZONE 'UTC'))::bigint"
        }
    }
}
