import FluxCluster
import FluxCore

/// The state that a Guild actor leaves to its successor.
package struct GuildHandoverState: Sendable, Equatable {
    var guildID: GuildID
    /// Members who are not offline.
    var presences: [MemberPresence]
    /// The members whom changes of access must name, as in `GuildWatchers`.
    var watchers: [UserID] = []
}

extension GuildHandoverState: WireCodable {
    package func encode(to writer: inout WireWriter) {
        writer.record { fields in
            fields.value(guildID)
            fields.list(presences)
            fields.list(watchers)
        }
    }

    package init(from reader: inout WireReader) throws(WireError) {
        self = try reader.record { fields throws(WireError) in
            GuildHandoverState(
                guildID: try fields.value(), presences: try fields.list(),
                watchers: try fields.list(of: UserID.self))
        }
    }
}
