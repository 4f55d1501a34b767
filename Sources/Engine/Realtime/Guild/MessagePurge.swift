import FluxCluster
import FluxCore
import FluxStore

/// What users and their webhooks have written in a guild, from a moment up to their ban or to the end of what an undo covers.
struct MessagePurge: Sendable, Equatable {
    var authorIDs: [UserID]
    var since: Timestamp
    /// The cut-off time. Later messages, from somebody who was let in again, stay.
    var until: Timestamp
    var keeping = PurgeKeeping()

    func recent(in database: Database) -> RecentAuthors {
        RecentAuthors(authorIDs, since: since, until: until, forUndo: keeping.isUndo, database)
    }
}

/// How a purge stays restorable.
struct PurgeKeeping: WireStruct, Equatable {
    /// The item of each author. What the others wrote is gone for good.
    var itemIDs: [UserID: Snowflake] = [:]
    var deletedBy = UserID(0)
    /// An undo removes only messages, and the posts that they leave empty.
    var isUndo = false

    /// - Parameter authors: of what is deleted of each message.
    func deletion(of authors: [MessageID: UserID], in channelID: ChannelID, of guildID: GuildID?) -> KeptDeletion? {
        let items = authors.compactMapValues { itemIDs[$0] }
        return items.isEmpty ? nil : guildID.map { KeptDeletion(items, in: channelID, of: $0) }
    }
}
