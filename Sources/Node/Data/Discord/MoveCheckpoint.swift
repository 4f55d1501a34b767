import FluxCore
import FluxStore

/// What a move by token stores with some messages.
struct MoveCheckpoint {
    /// They go into the last transaction.
    var statements: [Statement]
    /// For each message, how many of its files could not be fetched.
    var unfetched: [MessageID: Int]
    /// The messages that were read again because the check misses something.
    var damaged: [MessageID: ChannelCheck.Damage]

    /// The manifest's entry for a message that is written for the first time.
    func entry(of source: ExportedMessage, as new: ImportedMessage) -> MoveManifest.Entry {
        entry(of: source, as: new.message, isPinned: source.json["isPinned"] == true, isChanged: false)
    }

    /// For a message that another import has brought. Nothing is known of what has happened to its files since.
    func entry(of source: ExportedMessage, found message: Message) -> MoveManifest.Entry {
        let mayHaveMore =
            Self.listedFiles(of: source) > message.storedFiles.count || !source.json.elements("embeds").isEmpty
            || source.own?.elements("components").isEmpty == false
        return entry(
            of: source, as: message, isPinned: message.pinned && source.json["isPinned"] == true, isChanged: mayHaveMore
        )
    }

    /// - Parameter isChanged: then only a link in its text tells a missing file from one that was removed here.
    func entry(of source: ExportedMessage, as message: Message, isPinned: Bool, isChanged: Bool) -> MoveManifest.Entry {
        let (stored, failed) = (message.storedFiles.count, unfetched[source.id, default: 0])
        let read =
            isChanged ? stored + min(failed, message.standInCount) : max(Self.listedFiles(of: source), stored + failed)
        return MoveManifest.Entry(
            source.id, filesRead: read, filesStored: stored, isPinned: isPinned, isChanged: isChanged)
    }

    private static func listedFiles(of source: ExportedMessage) -> Int {
        source.json.elements("attachments").count
            + (source.json["forwardedMessage"]?.elements("attachments").count ?? 0)
    }
}
