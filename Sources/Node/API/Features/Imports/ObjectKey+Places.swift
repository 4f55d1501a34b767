import FluxCore

/// The places of stored files, for an export.
extension ObjectKey {
    /// The first segment of the files that test whether the storage works.
    package static let probeFolder = "probe"
    /// The first segment of the chunks of resumable uploads.
    static let chunkFolder = "chunks"

    package var belongsInBackup: Bool { segments[0] != Self.probeFolder && segments[0] != Self.chunkFolder }

    public static func ofAttachment(_ id: AttachmentID, named filename: String, in channel: ChannelID) -> ObjectKey? {
        AttachmentStore.key(channelID: channel, attachmentID: id, filename: filename)
    }

    public static func ofImage(_ hash: String) -> ObjectKey? { ImageHash(hash)?.key }

    public static func ofEmoji(_ id: EmojiID) -> ObjectKey? { ImageStore.emojiKey(id) }
}
