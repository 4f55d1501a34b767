/// A moderator can move a message into a forum, where it begins a post (docs/api/forums.md).
extension Message {
    /// Whether a person has written it, and a post can begin with it. Bots hold on to the ids of their messages.
    package var canBeMoved: Bool {
        (kind == .plain || kind == .reply) && webhookID == nil && poll == nil && snapshots == [] && components == []
            && !isCopy && filesInside.isEmpty
    }

    /// The first message of the post. It notifies nobody a second time, and does not name the message that it answered.
    /// - Parameter copies: the ids of its files under the post, in their order.
    package func moved(to postID: ChannelID, copies: [AttachmentID], epoch: Epoch) -> Message {
        var first = Message(
            id: postID, channelID: postID, guildID: guildID, authorID: authorID, content: content, editedAt: editedAt,
            attachments: attachments, embeds: embeds, stickerIDs: stickerIDs,
            flags: flags & (MessageLimits.senderFlags | Retention.filesExpiredFlag) | MessageLimits.movedFlag, seq: 1,
            epoch: epoch)
        (first.stickers, first.sentAt) = (stickers, createdAt)
        for (index, id) in zip(attachments.indices, copies) { first.attachments[index].id = id }
        return first
    }
}

extension APIError {
    package static let cannotBeMoved = APIError(
        status: 400, code: 910_183,
        message:
            "A message cannot be moved if it is a bot's, a poll or a forward, or if one of its files is unavailable.")
    package static let authorCannotPost = APIError(
        status: 403, code: 910_184,
        message: "The author cannot read this forum, is timed out, or would be stopped by AutoMod there.")
}
