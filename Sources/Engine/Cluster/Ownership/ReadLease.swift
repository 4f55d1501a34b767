import FluxCore

/// For how long a node may answer from memory after Postgres has confirmed its slots (I7, I9). A value without I/O.
///
/// The time runs from when the check was sent. A take-over that the check did not see commits later than that, and its node then waits for
/// longer than the lease lasts (`SlotKeeper`). Times must come from a clock that counts while the machine is suspended.
///
/// A slot's first owner need not wait, and neither does the successor in a hand-over, because the former owner stops
/// answering first. The read lease is off until the cluster's version says that all nodes wait. A single node needs no
/// query for 1.5 s after each poll, because a node that joins could not take its slots that soon.
package struct ReadLease: Sendable {
    package static let duration = Duration.milliseconds(200)
    /// Longer than the lease even if both clocks' rates are off by a tenth, which is the most that Linux lets a time daemon set.
    package static let takeOverWait = Duration.milliseconds(250)
    /// A read that comes this close to the end renews the lease.
    private static let renewal = Duration.milliseconds(80)

    /// What a read has to do.
    package enum Use: Sendable {
        case answer
        /// Answer, and send a check that nobody waits for. Only one read of each lease is told so.
        case answerAndRenew
        /// Wait for a check that is sent from now on.
        case check
    }

    private var epochs: [Slot: Epoch] = [:]
    private var end = Duration.zero
    private var isRenewing = false

    package init() {}

    /// A check has found these epochs. It ends the lease of every other slot.
    package mutating func confirm(_ epochs: [Slot: Epoch], sentAt sent: Duration) {
        guard sent + Self.duration > end else { return }
        (self.epochs, end, isRenewing) = (epochs, sent + Self.duration, false)
    }

    /// A read has arrived at an actor of this epoch.
    package mutating func use(_ slot: Slot, _ epoch: Epoch, at now: Duration) -> Use {
        guard now < end, epochs[slot] == epoch else { return .check }
        guard !isRenewing, now >= end - Self.renewal else { return .answer }
        isRenewing = true
        return .answerAndRenew
    }
}
