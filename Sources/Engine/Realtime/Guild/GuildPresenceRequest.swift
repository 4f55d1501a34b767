import FluxCluster
import FluxCore

/// How does the user look to the members of a guild?
struct GuildPresenceRequest: WireCodable, Equatable {
    var guildID: GuildID
    /// More members of the same slot, whose actors share the user's loop.
    var others: [UserID]

    init(guildID: GuildID, others: [UserID] = []) {
        self.guildID = guildID
        self.others = others
    }

    func encode(to writer: inout WireWriter) {
        writer.value(guildID)
        writer.list(others)
    }

    init(from reader: inout WireReader) throws(WireError) {
        self.init(guildID: try reader.value())
        others = try reader.list()
    }
}

/// The response to a `GuildPresenceRequest`.
struct GuildPresenceResponse: WireCodable, Equatable {
    var own: MemberPresence
    /// In the order of the request. Somebody without an actor is offline.
    var others: [MemberPresence]

    init(own: MemberPresence, others: [MemberPresence] = []) {
        self.own = own
        self.others = others
    }

    func encode(to writer: inout WireWriter) {
        writer.value(own)
        writer.list(others)
    }

    init(from reader: inout WireReader) throws(WireError) {
        self.init(own: try reader.value())
        others = try reader.list()
    }
}
