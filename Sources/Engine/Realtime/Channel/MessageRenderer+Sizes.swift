import FluxCore
import FluxStore

/// Keeps replies within `Messages.pageBytes`, before anything is rendered. A small reply shows the large message that it answers, so
/// sizes include the messages that are referred to.
extension MessageRenderer {
    /// Whether the messages fit into one reply.
    func fits(_ page: [Message]) async throws(APIError) -> Bool {
        guard let channelID = page.first?.channelID else { return true }
        return try await countFitting(page, in: channelID, size: Messages.size, shown: \.repliedTo) == page.count
    }

    /// The page, cut to the events that fit into one reply. The first one always does.
    func fitting(_ page: ChannelEventPage, of channelID: ChannelID) async throws(APIError) -> ChannelEventPage {
        var page = page
        try await cut(&page, of: channelID, shown: \.shown)
        // An update shows its message as it stands. Those that are left are small enough to be read, and may be replies in turn.
        let updated: [Message]
        do {
            updated = try await standing(Set(page.events.compactMap(\.updatedID)), in: channelID, guildID: nil)
        } catch { throw .notCommitted }
        var targets: [MessageID: [MessageID]] = [:]
        for message in updated where !message.repliedTo.isEmpty { targets[message.id] = message.repliedTo }
        guard !targets.isEmpty else { return page }
        try await cut(&page, of: channelID) { event in
            let quoted: [MessageID] = event.updatedID.flatMap { targets[$0] } ?? []
            return event.shown + quoted
        }
        return page
    }

    private func cut(
        _ page: inout ChannelEventPage, of channelID: ChannelID, shown: (ChannelEvent) -> [MessageID]
    ) async throws(APIError) {
        let count = try await countFitting(page.events, in: channelID, size: \.size, shown: shown)
        guard count < page.events.count else { return }
        page.events.removeLast(page.events.count - count)
        page.isCut = true
    }

    /// How many of the first items it takes to fill a reply; all of them if they leave room.
    private func countFitting<Item>(
        _ items: [Item], in channelID: ChannelID, size: (Item) -> Int, shown: (Item) -> [MessageID]
    ) async throws(APIError) -> Int {
        let ids = Array(Set(items.flatMap(shown)))
        let sizes: [MessageID: Int]
        do { sizes = ids.isEmpty ? [:] : try await messages.sizes(of: ids, in: channelID) } catch {
            throw .notCommitted
        }
        var room = Messages.pageBytes
        for (index, item) in items.enumerated() {
            room -= shown(item).reduce(size(item)) { $0 + (sizes[$1] ?? 0) }
            if room < 0 { return index + 1 }
        }
        return items.count
    }
}

extension Message {
    fileprivate var repliedTo: [MessageID] {
        guard kind == .reply, let reference else { return [] }
        return [reference.messageID]
    }
}

extension ChannelEvent {
    fileprivate var size: Int {
        switch body {
        case .created(let message): Messages.size(of: message)
        case .logged(_, _, let payload): payload.count
        case .void: 0
        }
    }

    /// The other messages that it shows: a reply's target, or the message of an update.
    fileprivate var shown: [MessageID] {
        if case .created(let message) = body { return message.repliedTo }
        return updatedID.map { [$0] } ?? []
    }

    fileprivate var updatedID: MessageID? {
        if case .logged(.messageUpdate, let id, _) = body { id } else { nil }
    }
}
