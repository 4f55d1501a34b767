import FluxCluster
import FluxCommands
import FluxCore

/// The guild or the DM whose owner keeps a voice state and forwards its media.
struct VoiceHost: WireStruct, Hashable {
    var id: Snowflake
    var isGuild: Bool

    static func guild(_ id: GuildID) -> VoiceHost { VoiceHost(id: id, isGuild: true) }
    static func direct(_ id: ChannelID) -> VoiceHost { VoiceHost(id: id, isGuild: false) }

    var slot: Slot { Slot(of: id) }
}

/// A request to a host. It is answered when its outcome is stored.
enum VoiceRequest: WireCodable, Equatable {
    case wish(VoiceStateRequest)
    /// Ends the user's state if it was wished for before this time.
    case yield(UserID, before: Timestamp)
    /// Only loads the host, which then invites its participants.
    case wake

    enum Tag: UInt8, CaseIterable {
        case wish = 1
        case yield, wake
    }

    func encode(to writer: inout WireWriter) {
        switch self {
        case .wish(let wish): writer.variant(Tag.wish, wish)
        case .yield(let userID, let moment): writer.variant(Tag.yield, userID, moment)
        case .wake: writer.variant(Tag.wake)
        }
    }

    init(from reader: inout WireReader) throws(WireError) {
        switch try reader.numbered() as Tag {
        case .wish: self = .wish(try reader.value())
        case .yield: self = .yield(try reader.value(), before: try reader.value())
        case .wake: self = .wake
        }
    }
}
