import FluxCore
import FluxStore

/// A guild's scheduled events, and who is interested in each.
struct ScheduledEventTable {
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

    mutating func insert(_ loaded: ScheduledEvents.Loaded) {
        put(loaded.event)
        interested[loaded.event.id] = loaded.interested
    }

    mutating func put(_ event: ScheduledEvent) {
        var writer = JSONWriter()
        event.write(to: &writer, withState: false)
        (all[event.id], bodies[event.id]) = (event, Array(writer.bytes.dropFirst().dropLast()))
    }

    mutating func remove(_ id: Snowflake) { (all[id], interested[id], bodies[id]) = (nil, nil, nil) }

    mutating func setInterest(_ isOn: Bool, of userID: UserID, in id: Snowflake) {
        guard isOn != isInterested(userID, in: id) else { return }
        let place = users(of: id).place(for: userID)
        if isOn { interested[id, default: []].insert(userID, at: place) } else { interested[id]?.remove(at: place) }
    }
}

/// One change of a guild's scheduled events.
package enum ScheduledEventChange: Sendable, Equatable {
    /// Made, or changed.
    case saved(ScheduledEvent)
    case deleted(Snowflake)
    /// A finished event makes room, and nobody is told.
    case dropped(Snowflake)
    case interest(Snowflake, UserID, isOn: Bool)
    case reminded(Snowflake)

    func statement(in guildID: GuildID) -> Statement {
        switch self {
        case .saved(let event): .putEvent(event)
        case .deleted(let id), .dropped(let id): .deleteEvent(id, guildID: guildID)
        case .interest(let id, let userID, let isOn): .setInterest(isOn, of: userID, in: id, guildID: guildID)
        case .reminded(let id): .remind(ofEvent: id, guildID: guildID)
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
