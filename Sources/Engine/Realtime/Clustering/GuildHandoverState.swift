import FluxCluster
import FluxCore

/// The state that a Guild actor leaves to its successor.
package struct GuildHandoverState: Sendable, Equatable {
    var guildID: GuildID
    /// Members who are not offline.
    var presences: [MemberPresence]
}

extension GuildHandoverState: WireCodable {
    package func encode(to writer: inout WireWriter) {
        writer.record { fields in
            fields.value(guildID)
            fields.list(presences)
        }
    }

    package init(from reader: inout WireReader) throws(WireError) {
        self = try reader.record { fields throws(WireError) in
            GuildHandoverState(guildID: try fields.value(), presences: try fields.list())
        }
    }
}
