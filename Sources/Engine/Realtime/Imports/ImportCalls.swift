import Distributed
import FluxCluster
import FluxCore

/// The calls that follow an import, by number.
enum ImportCalls {
    static func register(in system: ClusterActorSystem) {
        system.register(void: "leaveIfAbsent", number: 110) { (guild: GuildActor, arguments) in
            try await guild.leaveIfAbsent(channels: arguments.next())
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
