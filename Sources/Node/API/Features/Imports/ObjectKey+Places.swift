import FluxCore
import FluxFiles

/// The places of stored files, for an export.
extension ObjectKey {
    public static func ofAttachment(_ id: AttachmentID, named filename: String, in channel: ChannelID) -> ObjectKey? {
        AttachmentStore.key(channelID: channel, attachmentID: id, filename: filename)
    }

    public static func ofImage(_ hash: String) -> ObjectKey? { ImageHash(hash)?.key }

    public static func ofEmoji(_ id: EmojiID) -> ObjectKey? { ImageStore.emojiKey(id) }
}
