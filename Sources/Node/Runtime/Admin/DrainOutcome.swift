import FluxConfiguration
import FluxStore

/// The outcome of a drain. It is not enough that the node's cluster layer has ended the drain: a drain also ends when no node is left to
/// take the slots. Stopping the machine then takes the slots down with it.
struct DrainOutcome {
    /// Another member.
    struct Other {
        /// Whether the node holds it to live.
        var isReached: Bool
        /// The state that the node last recorded in Postgres.
        var state: NodeState
    }

    /// Whether the node's part in the cluster has nothing more to do for it.
    var isDone: Bool
    /// How many slots the node owns.
    var slots: Int
    /// Whether the node reaches at most half of the cluster.
    var isInMinority: Bool
    /// All other members.
    var others: [Other]

    /// Why the node is not drained; nil when it is. The only node of a cluster is, with all its slots.
    var failure: CommandFailure? {
        if isDone, slots == 0 || others.isEmpty { return nil }
        let present = others.filter { $0.state != .left }
        if isInMinority {
            return CommandFailure(
                .noQuorum, "the node reaches at most half of the cluster, so no node can take its \(slots) slots")
        }
        if !present.isEmpty, !present.contains(where: \.isReached) {
            return CommandFailure(
                .noQuorum, "the node reaches none of the other nodes, so no node can take its \(slots) slots")
        }
        if !others.isEmpty, !present.contains(where: { $0.isReached && $0.state == .active }) {
            return CommandFailure(
                .failure, "every other node has left or is draining too, so no node can take the node's \(slots) slots")
        }
        return CommandFailure(
            .failure,
            "the node is still handing over slots and has \(slots) left; try again (`flux node status` counts them)")
    }
}
