/// What a new member is shown first: a sentence, and up to five channels to begin with.
package struct WelcomeScreen: Sendable, Equatable {
    package struct Entry: Sendable, Equatable {
        package var channelID: ChannelID
        var description: String
        package var emoji: Emoji?
    }

    package var isEnabled = false
    var description: String?
    package var channels: [Entry] = []

    package var json: JSON {
        let entries = channels.map { entry -> JSON in
            [
                "channel_id": JSON(entry.channelID), "description": .string(entry.description),
                "emoji_id": entry.emoji?.id.map { JSON($0) } ?? .null,
                "emoji_name": entry.emoji.map { .string($0.name) } ?? .null,
            ]
        }
        return ["description": description.map(JSON.string) ?? .null, "welcome_channels": .array(entries)]
    }

    /// Takes the fields of a PATCH.
    package mutating func update(_ reader: inout BodyReader) {
        reader.bool("enabled").apply(to: &isEnabled, default: false)
        reader.optionalName("description", 0...140).apply(to: &description)
        reader.parts("welcome_channels", count: 0...5) { part in
            Entry(
                channelID: part.require("channel_id", part.snowflake("channel_id")) ?? ChannelID(0),
                description: part.require("description", part.name("description", 1...50)) ?? "",
                emoji: part.emoji(prefix: "emoji_"))
        }.apply(to: &channels, default: [])
    }
}

extension BodyReader {
    /// The emoji in the keys `id` and `name`, each after a prefix. The guild fills in what it knows of a custom one.
    mutating func emoji(prefix: String) -> Emoji? {
        let (id, name) = (snowflake(prefix + "id").value, string(prefix + "name", length: 0...100).value ?? "")
        if let id { return Emoji(id: id, name: name, animated: false) }
        guard !name.isEmpty else { return nil }
        if !UnicodeEmoji.exists(name) { refuse(prefix + "name", code: "EMOJI_INVALID", message: "No such emoji.") }
        return Emoji(id: nil, name: name, animated: false)
    }
}
