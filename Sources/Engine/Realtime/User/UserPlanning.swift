import FluxCore
import FluxStore

/// The inputs that planning needs besides the state: the time, new ids, and what other keys know.
package struct UserPlanning {
    var now: Timestamp
    /// The accounts that `UserState.unknownUsers` named, those who exist.
    var users: [UserID: User]
    /// Those of them who take no friend requests (`UserSettings.takesFriendRequests` of their stored settings).
    var closedUsers: Set<UserID> = []
    /// The DMs and group DMs that `UserState.unknownChannels` named.
    var directChannels: [ChannelID: Channel] = [:]
    /// Of a full list of message requests, those that were never written in.
    var emptyRequests: [ChannelID] = []
    /// Channels that do not exist, or that the user is not in.
    var unreachable: Set<ChannelID> = []
    /// The newest message of the channels in which one is acknowledged that may not be written yet; 0 where there is none.
    var newestMessages: [ChannelID: MessageID] = [:]
    /// The channel's number of the messages that are acknowledged in them.
    var sequences: [MessageID: SequenceNumber] = [:]
    /// The stored receipts of the DM that the request names.
    var receipts: [Receipt] = []
    /// The pending reminder that the command names, if its time has come.
    var dueReminder: Reminder?
    /// The next id; throws `.notCommitted` where the node may mint none.
    var mint: () throws(APIError) -> Snowflake

    package init(now: Timestamp, users: [UserID: User] = [:], mint: @escaping () throws(APIError) -> Snowflake) {
        self.now = now
        self.users = users
        self.mint = mint
    }
}
