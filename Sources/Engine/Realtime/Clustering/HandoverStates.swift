import FluxCluster
import FluxCore
import NIOConcurrencyHelpers

/// The state that former owners left to the actors of slots that this node owns or is about to own. Safe from every thread.
///
/// Bounded by the hand-overs that a node accepts at a time, and by time: what no actor has asked for within a minute of the
/// slot's arrival is of no use to anybody, as every listener turns to the new owner within seconds.
package final class HandoverStates: Sendable {
    /// How long it is kept, in milliseconds.
    static let lifetime: UInt64 = 60_000

    private struct Entry {
        /// The epoch of the owner that left it.
        let epoch: Epoch
        let keptSince: UInt64
        var users: [UserID: UserHandoverState]
        var guilds: [GuildID: GuildHandoverState]
    }

    private let entries = NIOLockedValueBox<[Slot: Entry]>([:])

    package init() {}

    /// Keeps what the owner of the slot at `epoch` leaves.
    package func keep(_ memory: HandoverState, of slot: Slot, _ epoch: Epoch, at now: UInt64) {
        let entry = Entry(
            epoch: epoch, keptSince: now,
            users: Dictionary(memory.users.map { ($0.userID, $0) }) { $1 },
            guilds: Dictionary(memory.guilds.map { ($0.guildID, $0) }) { $1 })
        entries.withLockedValue { entries in
            entries = entries.filter { now < $0.value.keptSince + Self.lifetime }
            entries[slot] = entry
        }
    }

    /// The hand-over was called off.
    package func drop(_ slot: Slot) { entries.withLockedValue { $0[slot] = nil } }

    /// Takes the state left to the user's actor, which is created at this epoch; once, and only if no other owner was between.
    package func take(user: UserID, at epoch: Epoch) -> UserHandoverState? {
        let slot = Slot(of: user)
        return entries.withLockedValue { entries in
            guard entries[slot]?.epoch == epoch - 1 else { return nil }
            return entries[slot]?.users.removeValue(forKey: user)
        }
    }

    /// As above, for a guild.
    func take(guild: GuildID, at epoch: Epoch) -> GuildHandoverState? {
        let slot = Slot(of: guild)
        return entries.withLockedValue { entries in
            guard entries[slot]?.epoch == epoch - 1 else { return nil }
            return entries[slot]?.guilds.removeValue(forKey: guild)
        }
    }
}
