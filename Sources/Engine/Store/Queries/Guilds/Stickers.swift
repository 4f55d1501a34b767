import FluxCore

/// Finds stickers across guilds. A guild's own are loaded with it.
public struct Stickers: Sendable {
    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// Those of the stickers that belong to one of the user's guilds, in any order.
    public func find(_ ids: [Snowflake], of userID: UserID) async throws(StoreError) -> [Sticker] {
        try await database.run(Statement(Queries.ofMember, [.ids(ids), .id(userID)])).map(Self.columns.read)
    }

    static let columns = Columns<Sticker> { row in
        var sticker = Sticker(
            id: row["s.id"], guildID: row["s.guild_id"], format: row["s.format"], creatorID: row["s.creator_id"])
        (sticker.name, sticker.tags, sticker.description) = (row["s.name"], row["s.tags"], row["s.description"])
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

extension Sticker.Format: ColumnValue { static let sample = png }
