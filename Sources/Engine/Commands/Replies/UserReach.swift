import FluxCore

/// Whether an event reaches a user at this moment.
public struct UserReach: Sendable, Equatable {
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
}

extension UserReach {
    /// Reads the reply to `UserOperation.publish` or `reach`.
    public init(_ reply: CommandReply) throws(JSONError) {
        let json = try JSON.parse(reply.body)
        hasSessions = json["sessions"]?.boolValue == true
        isActive = json["active"]?.boolValue == true
        wantsQuiet = json["quiet"]?.boolValue == true
    }

    package var reply: CommandReply {
        .ok { $0.json(["sessions": .bool(hasSessions), "active": .bool(isActive), "quiet": .bool(wantsQuiet)]) }
    }
}
