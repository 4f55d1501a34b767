import FluxCluster
import FluxCore

/// Asks a guild for one chunk of the answer to op 8.
struct MemberChunkRequest: Equatable {
    /// A chunk after the first one: the first answer says who is in it.
    struct Part: Equatable {
        var index: Int
        var count: Int
        var userIDs: [UserID]
    }

    var asker: UserID
    var request: MemberRequest
    /// Nil for the first chunk.
    var part: Part?
}

extension MemberChunkRequest: WireCodable {
    func encode(to writer: inout WireWriter) {
        writer.value(asker)
        writer.value(request)
        writer.bool(part != nil)
        guard let part else { return }
        writer.unsigned(UInt(part.index))
        writer.unsigned(UInt(part.count))
        writer.list(part.userIDs)
    }

    init(from reader: inout WireReader) throws(WireError) {
        self.init(asker: try reader.value(), request: try reader.value(), part: nil)
        guard try reader.bool() else { return }
        part = Part(
            index: Int(clamping: try reader.unsigned(UInt.self)), count: Int(clamping: try reader.unsigned(UInt.self)),
            userIDs: try reader.list())
    }
}

/// One chunk of the answer to op 8.
struct MemberChunk: WireStruct, Equatable {
    /// The `d` of a GUILD_MEMBERS_CHUNK.
    var body: [UInt8]
    /// With the first chunk: the members of those that follow, in order.
    var rest: [UserID] = []

    /// How many chunks so many members are.
    static func count(of members: Int) -> Int { (members + GuildLimits.chunk - 1) / GuildLimits.chunk }
}
