/// A message that has only text and mentions, as most have. A page of history copies and writes these several times faster than `Message`.
package struct TextMessage: Sendable {
    package var id: MessageID
    package var channelID: ChannelID
    package var authorID: UserID
    package var kind = MessageKind.plain
    package var content = ""
    package var editedAt: Timestamp?
    package var tts = false
    package var pinned = false
    package var mentionEveryone = false
    package var mentions: [UserID] = []
    package var mentionRoles: [RoleID] = []
    package var flags = 0
    package var nonce: JSON?
    package var seq: SequenceNumber = 0
    package var epoch: Epoch = 0

    package init(id: MessageID, channelID: ChannelID, authorID: UserID) {
        (self.id, self.channelID, self.authorID) = (id, channelID, authorID)
    }

    /// Writes the same bytes as `Message.write`, which `PageEncodingTests` checks.
    /// - Parameters:
    ///   - author: a user object.
    ///   - users: user objects. A mentioned user who is missing here is left out.
    package func write(
        to writer: inout JSONWriter, author: [UInt8], users: [UserID: [UInt8]], reactions: [ReactionCount]
    ) {
        writer.beginObject()
        writer.field("id", id)
        writer.field("channel_id", channelID)
        writer.field("author", raw: author)
        writer.field("content", content)
        writer.field("timestamp", id.timestamp)
        if editedAt == nil, !tts, !pinned, !mentionEveryone, mentions.isEmpty, mentionRoles.isEmpty {
            writer.literal(
                #""edited_timestamp":null,"tts":false,"pinned":false,"mention_everyone":false,"mentions":[],"mention_roles":[]"#
            )
        } else {
            writer.field("edited_timestamp", editedAt)
            writer.field("tts", tts)
            writer.field("pinned", pinned)
            writer.field("mention_everyone", mentionEveryone)
            writer.list("mentions", of: mentions) { id, writer in if let user = users[id] { writer.raw(user) } }
            writer.field("mention_roles", mentionRoles)
        }
        writer.literal(#""attachments":[],"embeds":[],"components":[]"#)
        writer.field("type", kind.rawValue)
        writer.field("flags", flags)
        if !reactions.isEmpty { writer.list("reactions", of: reactions) { $0.write(to: &$1) } }
        if let nonce { writer.field("nonce", nonce) }
        writer.field("seq", seq)
        writer.field("epoch", epoch)
        writer.endObject()
    }
}

extension Message {
    package init(_ text: TextMessage, guildID: GuildID?) {
        self.init(
            id: text.id, channelID: text.channelID, guildID: guildID, authorID: text.authorID, kind: text.kind,
            content: text.content, editedAt: text.editedAt, tts: text.tts, pinned: text.pinned,
            mentionEveryone: text.mentionEveryone, mentions: text.mentions, mentionRoles: text.mentionRoles,
            flags: text.flags, nonce: text.nonce, seq: text.seq, epoch: text.epoch)
    }
}
