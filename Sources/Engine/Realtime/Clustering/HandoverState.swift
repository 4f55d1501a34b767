import FluxCluster
import FluxCore

/// The state of a slot's actors that is not in Postgres. A planned hand-over carries it to the next owner, so that nobody notices the move.
/// After an owner's death there is none, and everything that depends on it starts afresh.
package struct HandoverState: WireCodable, Equatable {
    package var users: [UserHandoverState] = []
    package var guilds: [GuildHandoverState] = []

    package init() {}

    package func encode(to writer: inout WireWriter) {
        writer.record { fields in
            fields.list(users)
            fields.list(guilds)
        }
    }

    package init(from reader: inout WireReader) throws(WireError) {
        self = try reader.record { fields throws(WireError) in
            var memory = HandoverState()
            memory.users = try fields.list()
            memory.guilds = try fields.list()
            return memory
        }
    }
}
