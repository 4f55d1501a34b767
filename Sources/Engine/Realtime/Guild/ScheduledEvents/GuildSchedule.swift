import FluxCore

/// Applies the changes of scheduled events, and tells those who may see them (I7).
extension GuildState {
    mutating func apply(_ change: ScheduledEventChange) -> [GuildEvent] {
        switch change {
        case .saved(let event): return save(event)
        case .deleted(let id):
            defer { scheduledEvents.remove(id) }
            return scheduledEvents.all[id].map { [announce(.guildScheduledEventDelete, $0)] } ?? []
        case .dropped(let id):
            scheduledEvents.remove(id)
            return []
        case .interest(let id, let userID, let isOn): return setInterest(isOn, of: userID, in: id)
        case .reminded: return []
        }
    }

    /// Postgres removes a departed member's rows by itself.
    mutating func removeInterests(of userID: UserID) -> [GuildEvent] {
        scheduledEvents.all.keys.filter { scheduledEvents.isInterested(userID, in: $0) }.sorted().flatMap {
            setInterest(false, of: userID, in: $0)
        }
    }

    /// The events that go with a channel which comes into a member's view, or leaves it.
    func scheduledEvents(of channel: Channel, isRevealed: Bool) -> [StreamEvent] {
        guard channel.kind.hasVoice else { return [] }
        return scheduledEvents.open.filter { $0.channelID == channel.id }.map {
            let event = announce(isRevealed ? .guildScheduledEventCreate : .guildScheduledEventDelete, $0)
            return StreamEvent(kind: event.kind, body: event.body, intents: .guildScheduledEvents)
        }
    }

    /// An event that moves to another place is deleted for those who cannot follow it, and created for those who now see it.
    private mutating func save(_ event: ScheduledEvent) -> [GuildEvent] {
        guard let old = scheduledEvents.all[event.id] else {
            scheduledEvents.put(event)
            return [announce(.guildScheduledEventCreate, event)]
        }
        let losing = viewers(of: old.channelID, butNot: event.channelID)
        let gaining = viewers(of: event.channelID, butNot: old.channelID)
        var events = losing.isEmpty ? [] : [announce(.guildScheduledEventDelete, old, to: .users(losing))]
        scheduledEvents.put(event)
        if !gaining.isEmpty { events.append(announce(.guildScheduledEventCreate, event, to: .users(gaining))) }
        return old.revision == event.revision ? events : events + [announce(.guildScheduledEventUpdate, event)]
    }

    private mutating func setInterest(_ isOn: Bool, of userID: UserID, in id: Snowflake) -> [GuildEvent] {
        guard let event = scheduledEvents.all[id] else { return [] }
        scheduledEvents.setInterest(isOn, of: userID, in: id)
        let kind: EventKind = isOn ? .guildScheduledEventUserAdd : .guildScheduledEventUserRemove
        return [GuildEvent(kind, audience: event.audience) { writeInterest(of: userID, in: id, to: &$0) }]
    }

    private func announce(_ kind: EventKind, _ event: ScheduledEvent, to audience: Audience? = nil) -> GuildEvent {
        GuildEvent(kind, audience: audience ?? event.audience) { write(event, for: nil, withCount: true, to: &$0) }
    }
}

extension ScheduledEvent {
    fileprivate var audience: Audience { channelID.map { .viewers(of: $0) } ?? .everyone }
}
