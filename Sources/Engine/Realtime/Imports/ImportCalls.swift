import Distributed
import FluxCluster
import FluxCore

/// The calls that follow an import, by number. An older node refuses them, and they are repeated until it is upgraded.
enum ImportCalls {
    static func register(in system: ClusterActorSystem) {
        system.register(void: "leaveIfAbsent", number: 110) { (guild: GuildActor, arguments) in
            try await guild.leaveIfAbsent(channels: arguments.next())
        }
        system.register(void: "replaceAuthor", number: 111) { (channel: ChannelActor, arguments) in
            try await channel.replaceAuthor(arguments.next(), with: arguments.next())
        }
    }
}

extension GuildActor {
    /// Drops an actor that remembers that its guild does not exist, with its channels. The next call loads them anew.
    distributed func leaveIfAbsent(channels: [ChannelID]) {
        guard home.state?.isDeleted != false else { return }
        actorSystem.release(id)
        for channel in channels { actorSystem.release(ChannelLocation(guildID: home.guildID).address(of: channel)) }
    }
}

extension ChannelActor {
    /// Follows a change of author that a node of wire version 8 or less has stored.
    distributed func replaceAuthor(_ former: UserID, with author: UserID) {
        state.replaceAuthor(former, with: author)
        for held in active.values where held.message?.authorID == former { held.message?.authorID = author }
    }
}
