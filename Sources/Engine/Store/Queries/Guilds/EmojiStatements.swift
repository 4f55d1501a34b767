import FluxCore

/// The writes of a guild's custom emoji, through the lane of the guild's slot.
extension Statement {
    /// An emoji's whole state, new or changed.
    public static func putEmoji(_ emoji: GuildEmoji) -> Statement {
        Statement(
            Queries.put,
            [
                .id(emoji.guildID), .id(emoji.id), .id(emoji.creatorID), .bool(emoji.animated), .text(emoji.name),
                .ids(emoji.roles),
            ])
    }

    /// The emoji goes.
    public static func deleteEmoji(_ id: EmojiID, guildID: GuildID) -> Statement {
        Statement(Queries.delete, [.id(guildID), .id(id)])
    }

    private enum Queries {
        static let put = PreparedQuery(
            "emojis.put",
            """
            INSERT INTO emojis (guild_id, id, creator_id, animated, name, roles) VALUES ($1, $2, $3, $4, $5, $6)
            ON CONFLICT (guild_id, id) DO UPDATE SET name = excluded.name, roles = excluded.roles
            """, [.int8, .int8, .int8, .bool, .text, .int8Array])

        static let delete = PreparedQuery(
            "emojis.delete", "DELETE FROM emojis WHERE guild_id = $1 AND id = $2", [.int8, .int8])
    }
}
