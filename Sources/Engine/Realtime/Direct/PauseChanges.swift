import FluxCore
import NIOConcurrencyHelpers
import Synchronization

/// Whose guilds have set or lifted a pause of direct messages, as a node has heard it. It is kept by slot, so it is bounded (I8),
/// and a small guild outdates the admissions of few conversations.
final class PauseChanges: Sendable {
    private let total = Atomic<UInt64>(0)
    /// The `count` at the latest change for each slot.
    private let latest = NIOLockedValueBox<[Slot: UInt64]>([:])

    /// How many changes there have been. It takes no lock, because every direct message reads it.
    var count: UInt64 { total.load(ordering: .sequentiallyConsistent) }

    func add(for userIDs: [UserID]) {
        latest.withLockedValue { latest in
            let number = total.wrappingAdd(1, ordering: .sequentiallyConsistent).newValue
            for id in userIDs { latest[Slot(of: id)] = number }
        }
    }

    /// Whether a change after the first `count` ones may concern one of these users.
    func concern(_ userIDs: [UserID], after count: UInt64) -> Bool {
        latest.withLockedValue { latest in userIDs.contains { latest[Slot(of: $0), default: 0] > count } }
    }
}
