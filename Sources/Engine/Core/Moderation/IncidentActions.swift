/// A guild's pauses of invites and of direct messages: Discord's `incidents_data`. A time that has passed pauses nothing.
public struct IncidentActions: Sendable, Equatable {
    /// The longest pause: 24 hours, in seconds.
    public static let maximumSeconds: Int64 = 86_400
    /// A client that asks for 24 hours counts by its own clock.
    private static let clockSkewSeconds: Int64 = 60

    public var invitesDisabledUntil: Timestamp?
    public var directMessagesDisabledUntil: Timestamp?

    public init(invitesDisabledUntil: Timestamp? = nil, directMessagesDisabledUntil: Timestamp? = nil) {
        self.invitesDisabledUntil = invitesDisabledUntil
        self.directMessagesDisabledUntil = directMessagesDisabledUntil
    }

    public func pausesInvites(at now: Timestamp) -> Bool { invitesDisabledUntil.map { $0 > now } ?? false }

    /// Changes the pauses that the body names, and forgets those that are over.
    public mutating func update(_ reader: inout BodyReader, at now: Timestamp) {
        func read(_ key: String, into end: inout Timestamp?) {
            reader.timestamp(key).apply(to: &end)
            guard let moment = end else { return }
            if moment <= now { end = nil }
            if moment > now.adding(seconds: Self.maximumSeconds + Self.clockSkewSeconds) {
                reader.refuse(key, code: "DATE_TIME_TYPE_MAX", message: "Must be at most 24 hours in the future.")
            }
        }
        read("invites_disabled_until", into: &invitesDisabledUntil)
        read("dms_disabled_until", into: &directMessagesDisabledUntil)
    }

    /// Writes the incidents data object.
    public func write(to writer: inout JSONWriter) {
        writer.beginObject()
        writer.field("invites_disabled_until", invitesDisabledUntil)
        writer.field("dms_disabled_until", directMessagesDisabledUntil)
        writer.endObject()
    }
}
