/// The `call` of a call's message (protocol 9.6).
package struct MessageCall: Sendable, Equatable {
    /// The most participants that are listed. Only a group whose recipients keep changing can have more.
    private static let participantLimit = 100

    /// Everybody who has been in the call, in the order of their first joining.
    package private(set) var participants: [UserID] = []
    /// Everybody who has declined a ring. They may have joined later.
    package private(set) var declined: [UserID] = []
    /// Nil while the call goes on.
    package var endedAt: Timestamp?

    package init() {}

    package init(json: JSON) {
        participants = json.elements("participants").compactMap(\.snowflakeValue)
        declined = json.elements("declined").compactMap(\.snowflakeValue)
        endedAt = json["ended_timestamp"]?.stringValue.flatMap { Timestamp(iso8601: $0) }
    }

    package var json: JSON {
        let ended: JSON = endedAt.map { JSON.string($0.iso8601) } ?? .null
        let joined: JSON = .array(participants.map { JSON($0) })
        guard !declined.isEmpty else { return ["participants": joined, "ended_timestamp": ended] }
        return ["participants": joined, "ended_timestamp": ended, "declined": .array(declined.map { JSON($0) })]
    }

    package mutating func add(declined userIDs: [UserID]) {
        for id in userIDs where declined.count < Self.participantLimit && !declined.contains(id) { declined.append(id) }
    }

    package mutating func add(_ userIDs: [UserID]) {
        for id in userIDs where participants.count < Self.participantLimit && !participants.contains(id) {
            participants.append(id)
        }
    }
}
