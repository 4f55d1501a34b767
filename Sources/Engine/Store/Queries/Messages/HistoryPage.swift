import FluxCore

/// A page of history with everything that it shows besides users, all from one snapshot of the database.
package struct HistoryPage: Sendable {
    /// Newest first.
    package var ids: [MessageID] = []
    /// False if the messages and their quotes exceed the budget of bytes. The page then has only `ids` and `leaseEpoch`.
    package var fits = true
    /// The messages of `ids`.
    package var messages: [PageMessage] = []
    /// The messages that are replied to, without deleted ones.
    package var quotes: [MessageID: PageMessage] = [:]
    package var reactions: [MessageID: [ReactionCount]] = [:]
    package var tallies: [MessageID: PollTally] = [:]
    /// The epoch of the channel's slot.
    package var leaseEpoch: Epoch?
    /// The accounts that the messages and their quotes show.
    package var accounts: Set<UserID> = []
}

/// A message of a page, in the cheapest form that can hold it.
package enum PageMessage: Sendable {
    case text(TextMessage)
    indirect case other(Message)

    package func message(guildID: GuildID?) -> Message {
        switch self {
        case .text(let text): Message(text, guildID: guildID)
        case .other(let message): message
        }
    }
}

extension Messages {
    /// As `history`, with the details and the lease. Of a page that exceeds `bytes`, only the ids are read.
    /// - Parameter completion: is called once, on any thread.
    package func page(
        _ page: Page, in channelID: ChannelID, guildID: GuildID?, limit: Int, viewer: UserID, bytes: Int,
        completion: @escaping @Sendable (Result<HistoryPage, StoreError>) -> Void
    ) {
        let read = PageRead(
            scans: page.scans(limit: limit), channelID: channelID, guildID: guildID, viewer: viewer, budget: bytes)
        database.read(read.start, completion: completion)
    }

    /// The same for a task.
    package nonisolated(nonsending) func page(
        _ page: Page, in channelID: ChannelID, guildID: GuildID?, limit: Int, viewer: UserID, bytes: Int
    ) async throws(StoreError) -> HistoryPage {
        try await Database.answer {
            self.page(page, in: channelID, guildID: guildID, limit: limit, viewer: viewer, bytes: bytes, completion: $0)
        }
    }
}
