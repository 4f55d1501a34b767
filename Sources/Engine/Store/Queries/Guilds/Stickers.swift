import FluxCore

/// Finds stickers across guilds. A guild's own are loaded with it.
public struct Stickers: Sendable {
    /// The columns of `stickers s`.
    static let columns = "s.id, s.guild_id, s.format, s.creator_id, s.name, s.tags, s.description"

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// Those of the stickers that belong to one of the user's guilds, in any order.
    public func find(_ ids: [Snowflake], of userID: UserID) async throws(StoreError) -> [Sticker] {
        try await database.run(Statement(Queries.ofMember, [.ids(ids), .id(userID)])).map(Self.read)
    }

    static func read(_ row: Row) throws(StoreError) -> Sticker {
        guard let format = Sticker.Format(rawValue: try row.integer(2)) else { throw .corrupt("format of a sticker") }
        var sticker = Sticker(
            id: try row.id(0), guildID: try row.id(1), format: format, creatorID: try row.optionalID(3))
        (sticker.name, sticker.tags, sticker.description) = (try row.text(4), try row.text(5), try row.optionalText(6))
        return sticker
    }

    enum Queries {
        static let ofMember = PreparedQuery(
            "stickers.ofMember",
            """
            SELECT \(columns) FROM stickers s JOIN members m ON m.guild_id = s.guild_id AND m.user_id = $2
            JOIN guilds g ON g.id = s.guild_id AND g.deleted_at IS NULL WHERE s.id = ANY ($1)
            """, [.int8Array, .int8])

        static let put = PreparedQuery(
            "stickers.put",
            """
            INSERT INTO stickers (id, guild_id, creator_id, format, name, tags, description) VALUES ($1, $2, $3, $4, $5, $6, $7)
            ON CONFLICT (id) DO UPDATE SET name = excluded.name, tags = excluded.tags, description = excluded.description
            """, [.int8, .int8, .int8, .int2, .text, .text, .text])

        static let delete = PreparedQuery("stickers.delete", "DELETE FROM stickers WHERE id = $1", [.int8])
    }
}

/// The writes of a guild's stickers, through the lane of the guild's slot.
extension Statement {
    /// A sticker's whole state, new or changed.
    public static func putSticker(_ sticker: Sticker) -> Statement {
        Statement(
            Stickers.Queries.put,
            [
                .id(sticker.id), .id(sticker.guildID), .id(sticker.creatorID), .int(sticker.format.rawValue),
                .text(sticker.name), .text(sticker.tags), .text(sticker.description),
            ])
    }

    public static func deleteSticker(_ id: Snowflake) -> Statement { Statement(Stickers.Queries.delete, [.id(id)]) }
}
