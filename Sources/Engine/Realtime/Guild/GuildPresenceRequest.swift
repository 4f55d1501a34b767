import FluxCluster
import FluxCore

/// How does the user look to the members of a guild?
struct GuildPresenceRequest: WireStruct, Equatable {
    var guildID: GuildID
    /// More members of the same slot, whose actors share the user's loop.
    var others: [UserID] = []
}

/// The response to a `GuildPresenceRequest`.
struct GuildPresenceResponse: WireStruct, Equatable {
    var own: MemberPresence
    /// In the order of the request. Somebody without an actor is offline.
    var others: [MemberPresence] = []
}
