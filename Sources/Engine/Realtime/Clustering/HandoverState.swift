import FluxCluster
import FluxCore

/// The state of a slot's actors that is not in Postgres. A planned hand-over carries it to the next owner, so that nobody notices the move.
/// After an owner's death there is none, and everything that depends on it starts afresh.
package struct HandoverState: WireRecord, Equatable {
    package var users: [UserHandoverState] = []
    package var guilds: [GuildHandoverState] = []

    package init() {}
}
