import FluxCore
import OrderedCollections

/// Decides when a large guild publishes a change of presence. A value without I/O.
///
/// Relays hold only a stream's last events. A flood of presences pushes out what a relay needs to catch up, and all its sessions
/// would begin anew. So presences are not published while no session hears them, and those that a new owner learns go a few at a time.
///
/// After an owner's death, nobody knows whom the sessions show as online. So after 15 s the new owner gradually
/// announces again who is offline.
struct PresenceBacklog {
    /// Up to this many members, every change is published at once.
    static let smallGuild = 250
    /// How many waiting presences are published in a second.
    static let batch = 500
    /// For how many milliseconds a new owner expects relays whose sessions hear presences, and keeps what they have missed.
    static let gracePeriod: UInt64 = 30_000

    /// Whether a session may hear presences. Its end is not reported, so this stays true until the guild changes owners.
    var isHeard = false
    /// Each member once, whatever happened to their presence meanwhile.
    private var waiting: OrderedSet<UserID> = []
    /// When this owner took the guild.
    let beganAt: UInt64

    init(at now: UInt64) { beganAt = now }

    /// Whether `takeDue` has anything to do.
    var isPending: Bool { !waiting.isEmpty }

    /// - Parameter isLearned: the presence is older than this owner, so that most sessions have it.
    /// - Returns: whether to publish it now. Otherwise it waits.
    mutating func admit(_ userID: UserID, isLearned: Bool, memberCount: Int) -> Bool {
        if memberCount <= Self.smallGuild || isHeard && !isLearned { return true }
        waiting.append(userID)
        return false
    }

    /// Returns whose presences to publish now. Called once a second.
    mutating func takeDue(at now: UInt64) -> [UserID] {
        guard isHeard else {
            // Whoever begins to hear them later takes a snapshot first.
            if now >= beganAt + Self.gracePeriod { waiting = [] }
            return []
        }
        return (0..<min(Self.batch, waiting.count)).map { _ in waiting.removeLast() }
    }
}
