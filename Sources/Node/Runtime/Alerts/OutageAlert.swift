import FluxCluster
import FluxStore

/// Decides when to tell administrators that Postgres cannot commit. That alert cannot be stored until the outage is over.
///
/// The live node with the lowest number reports it from memory.
struct OutageAlert: Sendable {
    /// The finding that this node tells of, until it is stored.
    private(set) var unsaved: Finding?
    var told = Alerts.Told()
    private var failedRounds = 0

    /// Counts a round without commits, and returns what to send directly.
    /// - Parameters:
    ///   - isOpen: the alert of an earlier outage has not ended.
    ///   - isSpeaker: it counts in one round only, so a change of members repeats nothing.
    mutating func fail(with finding: Finding, isOpen: Bool, isSpeaker: Bool) -> Finding? {
        failedRounds += 1
        if failedRounds == AlertRules.rounds, unsaved == nil, !isOpen, isSpeaker { unsaved = finding }
        return unsaved
    }

    /// A round could commit, and has stored `unsaved`.
    mutating func recover() { self = OutageAlert() }

    /// Whether this node speaks for the cluster: it has the lowest number of those alive.
    /// - Parameter mayBeCutOff: the outage may be this node's alone. A node that has Postgres then tells that this one is lost.
    static func isSpeaker(in view: MembershipView?, mayBeCutOff: Bool) -> Bool {
        guard let view else { return true }
        return !view.members.contains { id, entry in
            id != view.node && entry.health.isLiving
                && (id.rawValue < view.node.rawValue || mayBeCutOff && entry.report?.hasDatabase == true)
        }
    }
}
