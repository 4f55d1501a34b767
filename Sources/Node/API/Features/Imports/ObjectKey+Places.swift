import FluxCore

/// The places of stored files, for an export.
extension ObjectKey {
    /// The first segment of the files that test whether the storage works.
    package static let probeFolder = "probe"

    public static func ofAttachment(_ id: AttachmentID, named filename: String, in channel: ChannelID) -> ObjectKey? {
        AttachmentStore.key(channelID: channel, attachmentID: id, filename: filename)
    }

    public static func ofImage(_ hash: String) -> ObjectKey? { ImageHash(hash)?.key }

    public static func ofEmoji(_ id: EmojiID) -> ObjectKey? { ImageStore.emojiKey(id) }
}
