/// How fast a guild's new owner asks who is online. A value without I/O. Times are in milliseconds.
///
/// The answers, and the sorting of the member list that follows them, take a large guild's loop as long as a thousand openings.
/// So they give way to the people who are reconnecting there.
package struct PresencePace {
    private static let patience: (usual: UInt64, slowed: UInt64) = (15_000, 60_000)
    /// This leaves the usual time for the questions at full pace.
    private static let longestSlowdown = patience.slowed - patience.usual

    private let ownerBeganAt: UInt64
    private var wasSlowed = false

    package init(ownerBeganAt: UInt64) { self.ownerBeganAt = ownerBeganAt }

    /// Whether a failed question is still repeated, and member lists still wait for the answers.
    package func isPatient(at now: UInt64) -> Bool {
        now < ownerBeganAt + (wasSlowed ? Self.patience.slowed : Self.patience.usual)
    }

    /// How many calls may be in flight. It is never 0, because only an answer starts the next call.
    package mutating func concurrentCalls(memberCount: Int, isLoopOpeningMany: Bool, at now: UInt64) -> Int {
        guard isLoopOpeningMany, memberCount > PresenceBacklog.smallGuild, isPatient(at: now),
            now < ownerBeganAt + Self.longestSlowdown
        else { return 32 }
        wasSlowed = true
        return 1
    }
}
