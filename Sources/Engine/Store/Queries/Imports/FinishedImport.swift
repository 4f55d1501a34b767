import FluxCore

/// A guild that an import has written, and that the running nodes have not been told of.
public struct FinishedImport: Sendable {
    public let guild: GuildID
    public let owner: UserID
    public let channels: [ChannelID]
    private let database: Database

    /// Nil if there is none, or if `node` does not own slot 0, whose owner announces them.
    public static func next(for node: UInt16, in database: Database) async throws(StoreError) -> FinishedImport? {
        guard let row = try await database.run(Statement(nextQuery, [.int(node)])).first else { return nil }
        return FinishedImport(guild: try row.id(0), owner: try row.id(1), channels: try row.ids(2), database: database)
    }

    public func markAnnounced(with notice: OutboxEntry) async throws(StoreError) {
        try await database.transaction([Statement(Self.markQuery, [.id(guild)]), .insertOutbox(notice)])
    }

    // OFFSET 0 keeps Postgres from listing the channels of every guild while it has no statistics of the imports.
    private static let nextQuery = PreparedQuery(
        "imports.nextFinished",
        """
        SELECT g.id, g.owner_id, ARRAY(SELECT id FROM channels WHERE guild_id = g.id)
        FROM imports i CROSS JOIN LATERAL (SELECT id, owner_id FROM guilds WHERE id = i.guild_id AND deleted_at IS NULL OFFSET 0) g
        WHERE i.is_new AND EXISTS (SELECT FROM leases WHERE slot = 0 AND node = $1) LIMIT 1
        """, [.int2])

    private static let markQuery = PreparedQuery(
        "imports.markAnnounced", "UPDATE imports SET is_new = false WHERE guild_id = $1", [.int8])
}
