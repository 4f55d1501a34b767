import FluxCore

/// The rows of a guild's soundboard. They are loaded with the guild.
enum SoundboardSounds {
    static let columns = Columns<SoundboardSound> { row in
        var sound = SoundboardSound(id: row["id"], guildID: row["guild_id"], creatorID: row["creator_id"])
        (sound.name, sound.volume) = (row["name"], row["volume"])
        let (emojiID, emojiName): (EmojiID?, String?) = (row["emoji_id"], row["emoji_name"])
        sound.emoji = emojiID.map(ForumEmoji.custom) ?? emojiName.map(ForumEmoji.standard)
        return sound
    }

    enum Queries {
        static let put = PreparedQuery(
            "soundboardSounds.put",
            """
            INSERT INTO soundboard_sounds (id, guild_id, creator_id, name, volume, emoji_id, emoji_name)
            VALUES ($1, $2, $3, $4, $5, $6, $7)
            ON CONFLICT (id) DO UPDATE
            SET name = excluded.name, volume = excluded.volume, emoji_id = excluded.emoji_id, emoji_name = excluded.emoji_name
            """, [.int8, .int8, .int8, .text, .float8, .int8, .text])

        static let delete = PreparedQuery(
            "soundboardSounds.delete", "DELETE FROM soundboard_sounds WHERE id = $1", [.int8])
    }
}

/// The writes of a guild's sounds, through the lane of the guild's slot.
extension Statement {
    /// A sound's whole state, new or changed.
    package static func putSound(_ sound: SoundboardSound) -> Statement {
        let emoji: [SQLValue] =
            switch sound.emoji {
            case .custom(let id)?: [.id(id), .null]
            case .standard(let name)?: [.null, .text(name)]
            case nil: [.null, .null]
            }
        return Statement(
            SoundboardSounds.Queries.put,
            [.id(sound.id), .id(sound.guildID), .id(sound.creatorID), .text(sound.name), .double(sound.volume)] + emoji)
    }

    package static func deleteSound(_ id: Snowflake) -> Statement {
        Statement(SoundboardSounds.Queries.delete, [.id(id)])
    }
}
