import FluxCluster
import FluxCore

/// How many sessions of each member listen to a guild, on which node. A value.
///
/// Only of members who listen, or have listened lately, changes of access are told. To know one too many does no harm; none is
/// ever missed: the end of a session that an earlier owner had counted takes nobody away, and a relay begins anew if listeners
/// of its own were not known when such a change was told (`knew`).
///
/// When the owner forgets a member who has stopped listening, a node that still has a session of theirs invalidates it
/// (I7). The events of an invite or a private thread also name readers who are not listening, because a new owner does
/// not yet know who is (I6).
package struct GuildWatchers {
    private var counts: [NodeID: [UserID: Int]] = [:]
    /// Where the guild's stream stood when each member was first counted. No more than the guild has members.
    private var firstCounted: [UserID: StreamPosition] = [:]

    package init() {}

    /// Whether the member listens, or has listened and is not forgotten.
    package func contains(_ userID: UserID) -> Bool { firstCounted[userID] != nil }

    /// How many members listen now. One who listens on two nodes counts twice.
    var onlineCount: Int { counts.values.reduce(0) { $0 + $1.count } }

    /// Whether the member listens now.
    func isListening(_ userID: UserID) -> Bool { counts.values.contains { $0[userID] != nil } }

    /// Whether all of these members were counted when each of the events was given out, so that changes of access among them
    /// name whom they concern.
    package func knew(_ users: [UserID], at events: [StreamEvent]) -> Bool {
        events.allSatisfy { event in
            guard case .access? = event.control else { return true }
            return users.allSatisfy { firstCounted[$0].map { $0 < event.position } ?? false }
        }
    }

    /// - Parameter position: where the guild's stream stands.
    package mutating func begin(_ userID: UserID, on node: NodeID, at position: StreamPosition) {
        counts[node, default: [:]][userID, default: 0] += 1
        if firstCounted[userID] == nil { firstCounted[userID] = position }
    }

    package mutating func end(_ userID: UserID, on node: NodeID) {
        guard let count = counts[node]?[userID] else { return }
        counts[node]?[userID] = count > 1 ? count - 1 : nil
        if counts[node]?.isEmpty == true { counts[node] = nil }
    }

    /// A node says who listens there, each session once. - Parameter position: where the guild's stream stands.
    package mutating func replace(_ users: [UserID], on node: NodeID, at position: StreamPosition) {
        let all = users.reduce(into: [UserID: Int](minimumCapacity: users.count)) { $0[$1, default: 0] += 1 }
        counts[node] = all.isEmpty ? nil : all
        for userID in all.keys where firstCounted[userID] == nil { firstCounted[userID] = position }
    }

    /// Everybody whom `contains` finds.
    var all: [UserID] { Array(firstCounted.keys) }

    /// Takes over the former owner's, because a change of access may come before their relays do.
    mutating func inherit(_ users: [UserID], at position: StreamPosition) {
        for userID in users { firstCounted[userID] = position }
    }

    /// Whether so many have stopped listening that they make changes of access dearer.
    var hasManyAbsent: Bool { firstCounted.count - onlineCount > max(500, onlineCount / 4) }

    /// Forgets those who do not listen now, and returns them. The counts may be too low, so `StreamControl.forgotten` must follow.
    mutating func forgetAbsent() -> [UserID] {
        let absent = firstCounted.keys.filter { !isListening($0) }
        for userID in absent { firstCounted[userID] = nil }
        return absent
    }

    /// Somebody is no member any more.
    package mutating func forget(_ userID: UserID) {
        for node in counts.keys {
            counts[node]?[userID] = nil
            if counts[node]?.isEmpty == true { counts[node] = nil }
        }
        firstCounted[userID] = nil
    }
}
