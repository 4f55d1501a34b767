/// A sound of a guild's soundboard. Its file is served under its id, and each listener's client plays it.
package struct SoundboardSound: Sendable, Equatable {
    /// The most sounds of one guild.
    package static let limit = 48

    package var id: Snowflake
    package var guildID: GuildID
    package var name = ""
    /// From 0 to 1.
    package var volume = 1.0
    package var emoji: ForumEmoji?
    package var creatorID: UserID?

    /// A sound that has no name yet.
    package init(id: Snowflake, guildID: GuildID, creatorID: UserID?) {
        self.id = id
        self.guildID = guildID
        self.creatorID = creatorID
    }

    /// Reads a sound object, without its creator; nil if it is none.
    package init?(json: JSON) {
        guard let id = json["sound_id"]?.snowflakeValue, let guildID = json["guild_id"]?.snowflakeValue else {
            return nil
        }
        self.init(id: id, guildID: guildID, creatorID: nil)
        var reader = BodyReader(json)
        read(from: &reader)
    }

    /// Takes `name`, `volume`, `emoji_id` and `emoji_name` from a body. A new sound needs a name.
    package mutating func read(from reader: inout BodyReader) {
        let newName = reader.name("name", 2...32)
        name = (name.isEmpty ? reader.require("name", newName) : newName.value) ?? name
        let newVolume = reader.json("volume").map { $0.coercedDouble ?? -1 }
        if (0...1).contains(newVolume.value ?? 1) {
            newVolume.apply(to: &volume, default: 1)
        } else {
            reader.refuse("volume", code: "NUMBER_TYPE_COERCE", message: "Must be a number from 0 to 1.")
        }
        if reader.has("emoji_id") || reader.has("emoji_name") { emoji = ForumEmoji(&reader) }
    }

    /// Writes the sound object, with its creator where they are known.
    package func write(to writer: inout JSONWriter, creator: User? = nil) {
        writer.beginObject()
        writer.field("sound_id", id)
        writer.field("guild_id", guildID)
        writer.field("name", name)
        writer.field("volume", JSON.number(.double(volume)))
        ForumEmoji.writeFields(of: emoji, to: &writer)
        writer.field("available", true)
        writer.field("user", ifKnown: creator)
        writer.endObject()
    }
}

extension APIError {
    package static let unknownSound = APIError(status: 404, code: 10097, message: "Unknown Sound")
    package static let tooManySounds = APIError(
        status: 400, code: 30045, message: "Maximum number of soundboard sounds reached (\(SoundboardSound.limit))")
}
