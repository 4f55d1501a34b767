import FluxCluster
import FluxCore

/// A `WatchList` on its way to another loop or node.
///
/// It does not say which channels the client knows to be unread, so CHANNEL_UNREAD may repeat after a move.
package struct WatchState: WireRecord, Equatable {
    struct Guild: WireRecord, Equatable {
        var roles: [RoleID]
        var isLarge: Bool
        var joinedAt: MessageID
        var countedUpTo: MessageID
        /// For each recount without an answer, the head that Postgres must have reached.
        var recounts: [ChannelHead]
        /// `ChannelActivity.retractedUpTo` of the channels that the session sees, or saw on an earlier loop.
        var retracted: [ChannelID: MessageID] = [:]
    }

    var channels: [ChannelID]
    var rules: [GuildID: NotificationRule]
    var marks: [ChannelID: MessageID]
    var guilds: [GuildID: Guild]

    package func validate() throws(WireError) {
        guard channels.count <= WatchList.limit else { throw .malformed("no session watches so many channels") }
    }
}

extension WatchList {
    /// The list as of now, at the session's places in its streams.
    package var state: WatchState {
        WatchState(
            channels: channels, rules: rules, marks: marks,
            guilds: guilds.mapValues { guild in
                let tails = guild.index.channels.values.compactMap(\.tailCheck)
                let retracted = guild.index.channels.compactMapValues(\.retractedUpTo)
                return WatchState.Guild(
                    roles: guild.roles, isLarge: guild.isLarge, joinedAt: guild.joinedAt,
                    countedUpTo: guild.countedUpTo,
                    recounts: (tails + guild.recounts.values).map(\.needed).sorted { $0.channelID < $1.channelID },
                    retracted: retracted.filter { guild.sees($0.key) || guild.arrivedWithRetractions.contains($0.key) })
            })
    }
}
