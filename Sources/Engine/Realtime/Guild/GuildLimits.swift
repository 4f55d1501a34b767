/// Bounds of what a guild holds and of what its fields may be (protocol 3.5 and 5.4).
enum GuildLimits {
    static let roles = 250
    static let channels = 500
    /// Channels under one category.
    static let children = 50
    /// Overwrites of one channel.
    static let overwrites = 1_000
    /// Overwrites of all channels together.
    static let overwritesOfGuild = 10_000
    /// Overwrites that one request adds, changes or removes, those copied to a new or moved channel included.
    static let overwritesPerRequest = 1_000
    /// The same in the channels that follow their category: 60 in each channel of a full one.
    static let syncedOverwritesPerRequest = 3_000
    /// Archived threads count against no limit.
    static let activeThreads = 1_000
    /// Of all forums together, beside the pinned ones. Posts do not count as active threads.
    static let activePosts = 250
    /// In one forum.
    static let pinnedPosts = 5
    /// Members of one thread.
    static let threadMembers = 1_000
    static let emojis = 500
    /// Roles of all emoji together.
    static let emojiRoles = 10_000
    /// Integrations that are listed.
    static let integrations = 50
    static let invites = 1000
    /// Spent invites that one new invite clears away.
    static let invitesCleared = 3
    static let bans = 100_000
    /// Join requests that wait for a review.
    static let joinRequests = 1_000
    /// How long a rejected join request can be neither replaced nor withdrawn.
    static let rejectionSeconds: Int64 = 86_400
    /// Mutes of people who have left.
    static let absentMutes = 10_000
    /// Rows that one step of a cleanup changes, so that it does not hold up the lane.
    static let cleanupRows = 250

    /// Unicode scalar values.
    static let guildName = 1...100
    static let channelName = 1...100
    static let roleName = 1...100
    static let nick = 0...32
    static let bio = 0...190
    static let topic = 0...1024
    static let description = 0...300
    /// The length to which a reason is cut.
    static let reason = 512

    /// Seconds.
    static let slowmode = 0...21_600
    static let bitrate = 8000...384_000
    static let color = 0...0xFF_FFFF
    /// Seconds a time-out may last: 28 days.
    static let timeOut: Int64 = 28 * 86_400
    /// Seconds of messages that go with a ban: 7 days.
    static let purge = 0...604_800
    /// Seconds; 0 is for ever.
    static let inviteAge = 0...604_800
    static let inviteUses = 0...100
    /// Members in one GUILD_MEMBERS_CHUNK.
    static let chunk = 1000
}

/// The most entries of a request's list. An import may have brought more channels and roles than can be created.
extension GuildState {
    var channelListLimit: Int { max(GuildLimits.channels, channels.count) }
    var roleListLimit: Int { max(GuildLimits.roles, roles.count) }
}
