import FluxCore

/// What a person is reminded of. It holds only ids and a time, because a user's stream does not check access.
public struct Reminder: Sendable, Equatable {
    /// The raw value is stored.
    public enum Kind: Int, Sendable, CaseIterable {
        /// A bookmark with a time.
        case message = 1
        case event
        /// A scheduled message that could not be sent.
        case scheduledMessage

        var name: String {
            switch self {
            case .message: "message"
            case .event: "event"
            case .scheduledMessage: "scheduled_message"
            }
        }

        var scopeKey: String { self == .event ? "guild_id" : "channel_id" }
    }

    /// The subject's id. A person has one reminder for each subject.
    public let id: Snowflake
    public let kind: Kind
    /// The guild of an event; otherwise the channel.
    public let scopeID: Snowflake
    public let dueAt: Timestamp

    public init(id: Snowflake, kind: Kind, scopeID: Snowflake, dueAt: Timestamp) {
        (self.id, self.kind, self.scopeID, self.dueAt) = (id, kind, scopeID, dueAt)
    }

    /// Nil for a kind that this build does not know.
    public init?(json: JSON) {
        guard let kind = Kind.allCases.first(where: { $0.name == json["type"]?.stringValue }),
            let id = json["id"]?.snowflakeValue, let scopeID = json[kind.scopeKey]?.snowflakeValue,
            let dueAt = json["due_at"]?.stringValue.flatMap({ Timestamp(iso8601: $0) })
        else { return nil }
        self.init(id: id, kind: kind, scopeID: scopeID, dueAt: dueAt)
    }

    /// The `d` of REMINDER_CREATE.
    public var json: JSON {
        var object = JSONObject()
        object["id"] = JSON(id)
        object["type"] = .string(kind.name)
        object[kind.scopeKey] = JSON(scopeID)
        object["due_at"] = .string(dueAt.iso8601)
        return .object(object)
    }
}
