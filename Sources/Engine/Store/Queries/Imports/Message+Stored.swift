import FluxCore

/// A message on its way from a bridge to its channel.
extension Message {
    /// Without its channel and its place in the log.
    package var stored: JSON {
        [
            "id": JSON(id), "author_id": JSON(authorID), "type": JSON(kind.rawValue), "flags": JSON(flags),
            "content": .string(content), "edited_timestamp": editedAt.map { .string($0.iso8601) } ?? .null,
            "extras": .string(String(decoding: MessageExtras.encodeChanged(self) ?? [], as: UTF8.self)),
        ]
    }

    package init(stored json: JSON, in channel: ChannelID, guildID: GuildID?) throws(StoreError) {
        guard let id = json["id"]?.snowflakeValue, let author = json["author_id"]?.snowflakeValue,
            let kind = json["type"]?.intValue.flatMap(MessageKind.init), let extras = json["extras"]?.stringValue
        else { throw .invalid("not a stored message") }
        self.init(
            id: id, channelID: channel, guildID: guildID, authorID: author, kind: kind,
            content: json["content"]?.stringValue ?? "",
            editedAt: json["edited_timestamp"]?.stringValue.flatMap { Timestamp(iso8601: $0) },
            flags: json["flags"]?.intValue ?? 0, seq: 0, epoch: 0)
        try MessageExtras.decode(Array(extras.utf8), into: &self)
    }
}
