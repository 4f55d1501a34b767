import FluxCore
import FluxStore

/// Keeps replies within `Messages.pageBytes`, before anything is rendered. A small reply shows the large message that it answers, so
/// sizes include the messages that are referred to.
extension MessageRenderer {
    /// The page, cut to the events that fit into one reply. The first one always does.
    func fitting(_ page: ChannelEventPage, of channelID: ChannelID) async throws(APIError) -> ChannelEventPage {
        var page = page
        try await cut(&page, of: channelID) { [$0.shownID] }
        // An update shows its message as it stands. Those that are left are small enough to be read, and may be replies in turn.
        let updated: [Message]
        do {
            updated = try await standing(Set(page.events.compactMap(\.updatedID)), in: channelID, guildID: nil)
        } catch { throw .notCommitted }
        var targets: [MessageID: MessageID] = [:]
        for message in updated { targets[message.id] = message.quotedID }
        guard !targets.isEmpty else { return page }
        try await cut(&page, of: channelID) { [$0.shownID, $0.updatedID.flatMap { targets[$0] }] }
        return page
    }

    private func cut(
        _ page: inout ChannelEventPage, of channelID: ChannelID, shown: (ChannelEvent) -> [MessageID?]
    ) async throws(APIError) {
        let shown = page.events.map { shown($0).compactMap(\.self) }
        guard let sizes = try? await messages.sizes(of: Array(Set(shown.joined())), in: channelID) else {
            throw .notCommitted
        }
        var (count, room) = (0, Messages.pageBytes)
        while count < page.events.count, room >= 0 {
            room -= shown[count].reduce(page.events[count].size) { $0 + (sizes[$1] ?? 0) }
            count += 1
        }
        guard count < page.events.count else { return }
        page.events.removeLast(page.events.count - count)
        page.isCut = true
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

    /// The other message that it shows: a reply's target, or the message of an update.
    fileprivate var shownID: MessageID? {
        if case .created(let message) = body { message.quotedID } else { updatedID }
    }

    fileprivate var updatedID: MessageID? {
        if case .logged(.messageUpdate, let id, _) = body { id } else { nil }
    }
}
