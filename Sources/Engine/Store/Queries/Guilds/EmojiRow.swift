import FluxCore

/// A custom emoji in a row.
enum EmojiRow {
    /// The columns of `emojis e`.
    static let columns = "e.id, e.guild_id, e.name, e.animated, e.creator_id, e.roles"

    /// Whether the row of `members m` may use the emoji, as `GuildEmoji.isUsable` decides.
    static let isUsable = "(e.roles = '{}' OR e.roles && (m.roles || m.guild_id))"

    static func read(_ row: Row) throws(StoreError) -> GuildEmoji {
        var emoji = GuildEmoji(
            id: try row.id(0), guildID: try row.id(1), name: try row.text(2), animated: try row.bool(3),
            creatorID: try row.optionalID(4))
        emoji.roles = try row.ids(5)
        return emoji
    }
}
