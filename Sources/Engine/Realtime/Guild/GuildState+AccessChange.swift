import FluxCore

/// The effect of a change on the channels that members see (I7, protocol 7.9).
extension GuildState {
    /// Makes a change that may alter what some members see.
    ///
    /// Applies a change of access. Channels leave a member's view before the change's event, so that nobody learns about a channel that was
    /// just taken away. Channels enter the view after it. Members whose view is unchanged get only the event.
    ///
    /// - Parameter listens: whose views are compared. If it leaves anybody out there is always a control, because a relay whose
    ///   listeners were not known must see one (`GuildWatchers.knew`).
    mutating func changingAccess(
        of affected: [UserID], listens: (UserID) -> Bool = { _ in true }, _ change: (inout GuildState) -> [GuildEvent]
    ) -> [GuildEvent] {
        guard !affected.isEmpty else { return change(&self) }
        let before = affected.filter(listens).map { ($0, visibility(of: $0)) }
        if affected.count == members.count { keepClasses(of: before.map(\.0)) }
        let former = channels
        let events = change(&self)
        var differences = AccessDifferences(former: former)
        var hides: [AccessChange] = []
        var reveals: [AccessChange] = []
        for (userID, old) in before {
            guard let old, let new = visibility(of: userID), old !== new, old != new else { continue }
            let difference = differences.between(old, new, in: &self)
            // With neither, only the access to a channel's history has changed.
            if !difference.hidden.isEmpty || difference.revealed.isEmpty {
                hides.append(
                    AccessChange(
                        userID: userID, visibility: difference.common, revealed: [], hidden: difference.hidden))
            }
            if !difference.revealed.isEmpty {
                reveals.append(
                    AccessChange(userID: userID, visibility: new, revealed: difference.revealed, hidden: []))
            }
        }
        let first: [GuildEvent] = hides.isEmpty && before.count == affected.count ? [] : [.access(hides)]
        return first + events + (reveals.isEmpty ? [] : [.access(reveals)])
    }
}

/// Works out each pair of views once, and encodes each channel once, however many members see it come or go.
private struct AccessDifferences {
    struct Difference {
        /// The channels visible both before and after. This is the new view itself if no channel is added.
        var common: ChannelVisibility
        var hidden: [StreamEvent]
        var revealed: [StreamEvent]
    }

    private struct Pair: Hashable {
        let old: ObjectIdentifier
        let new: ObjectIdentifier
    }

    private let former: [ChannelID: Channel]
    private var known: [Pair: Difference] = [:]
    private var hidden: [ChannelID: [StreamEvent]] = [:]
    private var revealed: [ChannelID: [StreamEvent]] = [:]

    init(former: [ChannelID: Channel]) { self.former = former }

    mutating func between(
        _ old: ChannelVisibility, _ new: ChannelVisibility, in state: inout GuildState
    ) -> Difference {
        // Both objects are held by the caller for as long as it asks, so that an identity means one object.
        let pair = Pair(old: ObjectIdentifier(old), new: ObjectIdentifier(new))
        if let difference = known[pair] { return difference }
        let gone = ordered(old.channels.subtracting(new.channels), in: former)
        let come = ordered(new.channels.subtracting(old.channels), in: state.channels)
        let difference = Difference(
            common: come.isEmpty
                ? new
                : ChannelVisibility(
                    old.channels.intersection(new.channels),
                    withoutHistory: old.channels.intersection(new.withoutHistory)),
            hidden: gone.flatMap { Self.events(.channelDelete, $0, &hidden, &state) },
            revealed: come.flatMap { Self.events(.channelCreate, $0, &revealed, &state) })
        known[pair] = difference
        return difference
    }

    private func ordered(_ ids: Set<ChannelID>, in channels: [ChannelID: Channel]) -> [Channel] {
        ids.compactMap { channels[$0] }.sorted { ($0.position, $0.id) < ($1.position, $1.id) }
    }

    private static func events(
        _ kind: EventKind, _ channel: Channel, _ known: inout [ChannelID: [StreamEvent]], _ state: inout GuildState
    ) -> [StreamEvent] {
        if let events = known[channel.id] { return events }
        let body = JSONWriter.encode { channel.write(to: &$0) }
        let event = StreamEvent(kind: kind, body: body, intents: kind.guildIntent ?? [])
        let isRevealed = kind == .channelCreate
        let inside = GuildSubject.all.flatMap { $0.channelEvents(channel, isRevealed, &state) }
        let events = isRevealed ? [event] + inside : inside + [event]
        known[channel.id] = events
        return events
    }
}
