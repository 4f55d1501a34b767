import FluxCore

/// Whether an event reaches a user at this moment. The reply to `UserOperation.publish` and `reach`.
public struct UserReach: TypedReply {
    /// A session that waits for its client counts, because it keeps its events for a RESUME.
    public let hasSessions: Bool
    /// Whether a session counts as online and has not called itself idle.
    public let isActive: Bool
    /// Whether the person has chosen "do not disturb".
    public let wantsQuiet: Bool

    package init(hasSessions: Bool, isActive: Bool, wantsQuiet: Bool) {
        self.hasSessions = hasSessions
        self.isActive = isActive
        self.wantsQuiet = wantsQuiet
    }

    public init(json: JSON) throws(MalformedReply) {
        hasSessions = try json.required("sessions", \.boolValue)
        isActive = try json.required("active", \.boolValue)
        wantsQuiet = try json.required("quiet", \.boolValue)
    }

    package var reply: CommandReply {
        .ok { $0.json(["sessions": .bool(hasSessions), "active": .bool(isActive), "quiet": .bool(wantsQuiet)]) }
    }
}
