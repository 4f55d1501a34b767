import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// A guild's scheduled events, and who is interested in each. Only those who may see an event hear of it (I7).
struct GuildSchedule {
    private(set) var all: [Snowflake: ScheduledEvent] = [:]
    /// In growing order.
    private var interested: [Snowflake: [UserID]] = [:]
    /// The members of each event's object, encoded once for all sessions.
    private var bodies: [Snowflake: [UInt8]] = [:]

    /// Those that are scheduled or active, older first.
    var open: [ScheduledEvent] { all.values.filter { !$0.isFinished }.sorted { $0.id < $1.id } }

    func users(of id: Snowflake) -> [UserID] { interested[id] ?? [] }
    func body(of id: Snowflake) -> [UInt8] { bodies[id] ?? [] }

    func isInterested(_ userID: UserID, in id: Snowflake) -> Bool {
        let users = users(of: id)
        return users.dropFirst(users.place(for: userID)).first == userID
    }

    private mutating func put(_ event: ScheduledEvent) {
        (all[event.id], bodies[event.id]) = (event, Self.body(of: event))
    }

    static func body(of event: ScheduledEvent) -> [UInt8] {
        Array(JSONWriter.encode { event.write(to: &$0, withState: false) }.dropFirst().dropLast())
    }

    fileprivate mutating func remove(_ id: Snowflake) { (all[id], interested[id], bodies[id]) = (nil, nil, nil) }

    private mutating func setInterest(_ isOn: Bool, of userID: UserID, in id: Snowflake) {
        guard isOn != isInterested(userID, in: id) else { return }
        let place = users(of: id).place(for: userID)
        if isOn { interested[id, default: []].insert(userID, at: place) } else { interested[id]?.remove(at: place) }
    }

    /// An event that moves to another place is deleted for those who cannot follow it, and created for those who now see it.
    fileprivate static func save(_ event: ScheduledEvent, _ state: inout GuildState) -> [GuildEvent] {
        guard let old = state.schedule.all[event.id] else {
            state.schedule.put(event)
            return [announce(.guildScheduledEventCreate, event, state)]
        }
        let losing = state.viewers(of: old.channelID, butNot: event.channelID)
        let gaining = state.viewers(of: event.channelID, butNot: old.channelID)
        var events = losing.isEmpty ? [] : [announce(.guildScheduledEventDelete, old, to: .users(losing), state)]
        state.schedule.put(event)
        if !gaining.isEmpty {
            events.append(announce(.guildScheduledEventCreate, event, to: .users(gaining), state))
        }
        return old.revision == event.revision ? events : events + [announce(.guildScheduledEventUpdate, event, state)]
    }

    fileprivate static func setInterest(
        _ isOn: Bool, of userID: UserID, in id: Snowflake, _ state: inout GuildState
    ) -> [GuildEvent] {
        guard let event = state.schedule.all[id] else { return [] }
        state.schedule.setInterest(isOn, of: userID, in: id)
        let kind: EventKind = isOn ? .guildScheduledEventUserAdd : .guildScheduledEventUserRemove
        return [
            GuildEvent(kind, audience: event.audience) {
                state.schedule.writeInterest(of: userID, in: id, to: &$0, state)
            }
        ]
    }

    fileprivate static func announce(
        _ kind: EventKind, _ event: ScheduledEvent, to audience: Audience? = nil, _ state: GuildState
    ) -> GuildEvent {
        GuildEvent(kind, audience: audience ?? event.audience) {
            state.schedule.write(event, for: nil, withCount: true, to: &$0, state)
        }
    }

    static let hooks = GuildSubject(
        kind: .schedule,
        load: { loaded, state in
            for stored in loaded.scheduledEvents {
                state.schedule.put(stored.event)
                state.schedule.interested[stored.event.id] = stored.interested
            }
        },
        channelDeletion: { channelID, state in
            state.schedule.all.values.filter { $0.channelID == channelID }.sorted { $0.id < $1.id }.map {
                .subject($0.isFinished ? ScheduleChange.dropped($0.id) : .deleted($0.id))
            }
        },
        // Postgres removes a departed member's rows by itself.
        memberRemoval: { userID, state in
            state.schedule.all.keys.filter { state.schedule.isInterested(userID, in: $0) }.sorted().flatMap {
                setInterest(false, of: userID, in: $0, &state)
            }
        },
        channelEvents: { channel, isRevealed, state in
            guard channel.kind.hasVoice else { return [] }
            return state.schedule.open.filter { $0.channelID == channel.id }.map {
                let event = announce(isRevealed ? .guildScheduledEventCreate : .guildScheduledEventDelete, $0, state)
                return StreamEvent(kind: event.kind, body: event.body, intents: .guildScheduledEvents)
            }
        },
        writeOpening: { userID, visibility, writer, state in
            writer.key("guild_scheduled_events")
            state.schedule.writeEvents(for: userID, in: visibility, withCount: true, to: &writer, state)
        })
}

extension ScheduledEvent {
    fileprivate var audience: Audience { channelID.map { .viewers(of: $0) } ?? .everyone }
}

/// One change of a guild's scheduled events.
enum ScheduleChange: SubjectChange {
    /// Made, or changed.
    case saved(ScheduledEvent)
    case deleted(Snowflake)
    /// A finished event makes room, and nobody is told.
    case dropped(Snowflake)
    case interest(Snowflake, UserID, isOn: Bool)
    case reminded(Snowflake)

    func statements(_ state: GuildState) -> [Statement] {
        switch self {
        case .saved(let event): [.putEvent(event)]
        case .deleted(let id), .dropped(let id): [.deleteEvent(id, guildID: state.id)]
        case .interest(let id, let userID, let isOn): [.setInterest(isOn, of: userID, in: id, guildID: state.id)]
        case .reminded(let id): [.remind(ofEvent: id, guildID: state.id)]
        }
    }

    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] {
        if case .deleted(let id) = self { return Deed.diff(.eventDelete, id, state.schedule.all[id], nil) }
        guard case .saved(let new) = self else { return [] }
        let old = state.schedule.all[new.id]
        guard case .scheduledEvent(let operation, _, _) = operation,
            [.setException, .deleteException].contains(operation)
        else { return Deed.diff(old == nil ? .eventCreate : .eventUpdate, new.id, old, new) }
        let (before, after) = (old?.series?.exceptions ?? [], new.series?.exceptions ?? [])
        return Set((operation == .setException ? after : before).map(\.id)).flatMap { id in
            let (was, now) = (before.first { $0.id == id }, after.first { $0.id == id })
            let action: AuditEntry.Action =
                was == nil ? .eventExceptionCreate : now == nil ? .eventExceptionDelete : .eventExceptionUpdate
            return Deed.diff(action, new.id, was, now, options: ["event_exception_id": JSON(id)])
        }
    }

    func auditScope(named: [ChannelID], _ state: GuildState) -> AuditScope? {
        guard case .saved(let event) = self else { return nil }
        return AuditScope(channelIDs: named + [event.channelID].compactMap(\.self))
    }

    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] {
        switch self {
        case .saved(let event): return GuildSchedule.save(event, &state)
        case .deleted(let id):
            defer { state.schedule.remove(id) }
            return state.schedule.all[id].map { [GuildSchedule.announce(.guildScheduledEventDelete, $0, state)] } ?? []
        case .dropped(let id):
            state.schedule.remove(id)
            return []
        case .interest(let id, let userID, let isOn): return GuildSchedule.setInterest(isOn, of: userID, in: id, &state)
        case .reminded: return []
        }
    }
}

extension ScheduledEvent: Audited {
    static let auditedKeys = [
        "name", "description", "image_hash", "entity_type", "channel_id", "location", "status", "privacy_level",
        "scheduled_start_time", "scheduled_end_time", "recurrence_rule",
    ]
    var auditedObject: JSON { json.overlaid(with: ["location": location.map(JSON.string) ?? .null]) }
}

extension EventSeries.Exception: Audited {
    static let auditedKeys = ["scheduled_start_time", "scheduled_end_time", "is_canceled"]
    var auditedObject: JSON { .written { write(to: &$0, eventID: id) } }
}
