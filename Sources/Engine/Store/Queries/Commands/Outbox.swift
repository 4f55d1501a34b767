import FluxCore

/// Reads of what waits to be applied (I11). An entry is here as long as its target has not applied it, and is applied by
/// the target's owner alone: `Statement.takeFromOutbox` in the mutation that carries its consequence.
public struct Outbox: Sendable {
    /// The most entries that one call returns.
    public static let pageLimit = 1_000

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// Returns the pending entries for keys of these slots, with ids above `after`, in id order. A slot's owner asks after an acquisition,
    /// and now and then, because a sender's hint may have been lost.
    public func pending(
        in slots: [Slot], after: Snowflake = Snowflake(0), limit: Int = pageLimit
    ) async throws(StoreError) -> [OutboxEntry] {
        let slots = SQLValue.intArray(slots.map { Int64($0.rawValue) })
        return try await database.run(Statement(Queries.pending, [slots, .id(after), .int(Self.clamp(limit))])).map(
            Self.columns.read)
    }

    /// Returns the pending entries for one key, in id order. An actor asks when it is activated.
    public func pending(for key: Snowflake, kind: UInt8, limit: Int = pageLimit) async throws(StoreError)
        -> [OutboxEntry]
    {
        let values: [SQLValue] = [.int(Slot(of: key).rawValue), .id(key), .int(kind), .int(Self.clamp(limit))]
        return try await database.run(Statement(Queries.pendingForKey, values)).map(Self.columns.read)
    }

    /// Whether nothing waits, for any slot.
    package func isEmpty() async throws(StoreError) -> Bool { try await database.run(Statement(Queries.any)).isEmpty }

    /// The same for many keys, in one round trip. Keys without entries are missing.
    package func pending(for keys: [Snowflake], kind: UInt8) async throws(StoreError) -> [Snowflake: [OutboxEntry]] {
        var entries: [Snowflake: [OutboxEntry]] = [:]
        for entry in try await database.lookUp(Self.statement(of: keys, kind: kind)).map(Self.columns.read) {
            entries[entry.targetKey, default: []].append(entry)
        }
        return entries
    }

    private static func clamp(_ limit: Int) -> Int { max(0, min(limit, pageLimit)) }

    /// Builds the query for the pending entries of each key, in that key's own slot.
    static func statement(of keys: [Snowflake], kind: UInt8) -> Statement {
        Statement(
            Queries.pendingForKeys,
            [
                .ids(keys), .intArray(keys.map { Int64(Slot(of: $0).rawValue) }), .int(kind),
            ])
    }

    static let columns = Columns<OutboxEntry> { row in
        let slot = UInt16(exactly: row["target_slot"] as Int).flatMap { Slot(rawValue: $0) }
        if slot == nil { row.fail(.corrupt("slot of an outbox entry")) }
        return OutboxEntry(
            id: row["id"], targetKind: row["target_kind"], targetKey: row["target_key"], targetSlot: slot,
            createdAt: row["created_at"], payload: row["payload"])
    }

    enum Queries {
        static let any = PreparedQuery("outbox.any", "SELECT true FROM outbox LIMIT 1")

        static let pending = PreparedQuery(
            "outbox.pending",
            "SELECT \(columns) FROM outbox WHERE target_slot = ANY ($1) AND id > $2 ORDER BY id LIMIT $3",
            [.int2Array, .int8, .int4])

        static let pendingForKeys = PreparedQuery(
            "outbox.pendingForKeys",
            """
            SELECT found.*, wanted.id AS wanted_id
            FROM unnest(\(PreparedQuery.unsized("$1")), \(PreparedQuery.unsized("$2", of: "smallint"))) AS wanted (id, slot)
            CROSS JOIN LATERAL (
                SELECT \(columns) FROM outbox
                WHERE target_slot = wanted.slot AND target_key = wanted.id AND target_kind = $3 ORDER BY id LIMIT \(Outbox.pageLimit)
            ) found ORDER BY wanted_id, found.id
            """, [.int8Array, .int2Array, .int2])

        static let pendingForKey = PreparedQuery(
            "outbox.pendingForKey",
            """
            SELECT \(columns) FROM outbox WHERE target_slot = $1 AND target_key = $2 AND target_kind = $3
            ORDER BY id LIMIT $4
            """, [.int2, .int8, .int2, .int4])
    }
}
