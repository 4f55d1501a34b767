import FluxCluster
import FluxCore

/// The large guilds whose members a client loads only when it shows them (protocol 10.6).
struct LazyMembers: WireStruct, Equatable {
    /// The guilds that came without their online members.
    var guilds: Set<GuildID> = []
    /// The guild whose online members the client asked for last.
    var shown: GuildID?

    func hearsCrowd(of guildID: GuildID) -> Bool { guildID == shown || !guilds.contains(guildID) }
}

extension Session {
    /// Whether the session gets a guild's PRESENCE_UPDATE, or may once the guild is open.
    func hearsPresences(of guildID: GuildID) -> Bool {
        hearsCrowd(of: .guild(guildID)) && (!identity.isBot || request.intents.contains(.guildPresences))
    }
}
