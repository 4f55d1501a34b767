import FluxCore

/// One loop's watching sessions of one guild, indexed so that a message finds those whom it concerns without visiting the others.
final class WatchIndex {
    /// The most channels whose activity is kept. Beyond it all are forgotten, and CHANNEL_UNREAD repeats.
    static let channelLimit = 4_096

    /// Owns this index. Read it only while there is a subscription, which keeps the stream.
    unowned let stream: StreamSubscribers
    let guildID: GuildID
    /// The greatest id of a new message that the loop has seen.
    var newest = MessageID(0)
    /// How many subscriptions it has, live or not.
    var count = 0
    /// How many of `RecountQueue`'s questions to the guild's owner are in flight.
    var accessChecks = 0
    private(set) var channels: [ChannelID: ChannelActivity] = [:]
    /// The live sessions by number. An entry is outdated if its session has ended or has another number.
    private var numbered: [(number: UInt64, guild: WatchedGuild)] = []
    private var outdated = 0
    private var lastNumber: UInt64 = 0
    private var byRole: [RoleID: Set<WatchedGuild>] = [:]
    /// By the places in their `NotificationRule.all`.
    private var byPlace: [Snowflake: Set<WatchedGuild>] = [:]

    init(_ guildID: GuildID, stream: StreamSubscribers) {
        self.guildID = guildID
        self.stream = stream
    }

    // MARK: Sessions

    /// A session goes live. With its new number it gets the next CHANNEL_UNREAD of every channel, unless it shows that one as unread.
    func add(_ guild: WatchedGuild) {
        lastNumber += 1
        guild.number = lastNumber
        guild.liveAfter = newest
        numbered.append((lastNumber, guild))
        for id in exchange(&guild.shownUnread, with: [:]).keys where channels[id]?.toldUpTo == lastNumber - 1 {
            channels[id]?.toldUpTo = lastNumber
        }
        link(guild)
    }

    func remove(_ guild: WatchedGuild) {
        guard guild.number != 0 else { return }
        unlink(guild)
        for id in exchange(&guild.armedIn, with: []) { channels[id]?.armed.remove(guild) }
        guild.number = 0
        outdated += 1
        guard outdated * 2 > numbered.count else { return }
        numbered.removeAll { $0.guild.number != $0.number }
        outdated = 0
    }

    /// Changes a session's roles or its notification rule.
    func update(_ guild: WatchedGuild, _ change: () -> Void) {
        guard guild.isLive else { return change() }
        unlink(guild)
        change()
        link(guild)
    }

    private func link(_ guild: WatchedGuild) {
        for role in guild.roles { byRole[role, default: []].insert(guild) }
        for place in guild.list.rules[guild.id]?.all ?? [] { byPlace[place, default: []].insert(guild) }
    }

    private func unlink(_ guild: WatchedGuild) {
        for role in guild.roles { byRole.remove(guild, under: role) }
        for place in guild.list.rules[guild.id]?.all ?? [] { byPlace.remove(guild, under: place) }
    }

    // MARK: Whom an event concerns

    func activity(of channel: ChannelID, audience: Audience) -> ChannelActivity {
        if let known = channels[channel] {
            if case .nobody = known.audience { known.audience = audience }
            return known
        }
        if channels.count >= Self.channelLimit { channels = [:] }
        let activity = ChannelActivity(channel, audience: audience)
        channels[channel] = activity
        return activity
    }

    /// The live sessions of these users.
    func sessions(of users: [UserID]) -> [WatchedGuild] {
        users.flatMap { stream.byUser[$0] ?? [] }.compactMap(\.watched).filter(\.isLive)
    }

    /// The live sessions above a number, among which are all of the audience.
    private func sessions(above number: UInt64, in audience: Audience) -> [WatchedGuild] {
        guard number < lastNumber else { return [] }
        if let users = audience.users { return sessions(of: users).filter { $0.number > number } }
        let start = numbered.lastIndex { $0.number <= number }.map { $0 + 1 } ?? 0
        return numbered[start...].compactMap { $0.guild.number == $0.number ? $0.guild : nil }
    }

    /// The live sessions that may know of a channel's last event.
    func viewers(of activity: ChannelActivity) -> [WatchedGuild] {
        let all = sessions(above: 0, in: activity.audience)
        return activity.audience.users == nil ? all.filter(activity.isVisible) : all
    }

    /// The sessions that are mentioned, some perhaps twice, whether or not they may view the channel.
    func sessions(mentionedBy mentioned: Mentioned, in audience: Audience) -> [WatchedGuild] {
        if mentioned.everyone { return sessions(above: 0, in: audience) }
        return sessions(of: mentioned.users) + mentioned.roles.flatMap { byRole[$0]?.byNumber ?? [] }
    }

    /// The sessions that want all messages of a channel. - Parameter places: as in `NotificationRule.notifies`.
    func sessions(notifiedIn places: @autoclosure () -> [Snowflake?]) -> [WatchedGuild] {
        guard !byPlace.isEmpty else { return [] }
        let places = places()
        let sets = places.contains(nil) ? Array(byPlace.values) : places.compactMap { $0.flatMap { byPlace[$0] } }
        return sets.joined().filter { $0.list.rules[$0.id]?.notifies(in: places) == true }.byNumber
    }

    /// The sessions that may not know that the channel is unread, some perhaps twice. From here on they count as told.
    func takeUntold(of activity: ChannelActivity) -> [WatchedGuild] {
        let new = sessions(above: activity.toldUpTo, in: activity.audience)
        activity.toldUpTo = lastNumber
        guard !activity.armed.isEmpty else { return new }
        let armed = exchange(&activity.armed, with: []).byNumber
        for guild in armed { guild.armedIn.remove(activity.id) }
        return armed + new
    }
}

extension [Snowflake: Set<WatchedGuild>] {
    fileprivate mutating func remove(_ guild: WatchedGuild, under key: Snowflake) {
        self[key]?.remove(guild)
        if self[key]?.isEmpty == true { self[key] = nil }
    }
}
