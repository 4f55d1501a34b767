import FluxCore

/// Routes a guild's events to watching sessions. A message visits its watchers, those whom it concerns, and those who have yet to learn
/// that its channel is unread; nobody else. Each is checked against the event's audience (I7).
extension WatchRouter {
    /// Hands a run of one channel's events to the live sessions.
    func deliver(_ run: EventRun, in channel: ChannelID, of guildID: GuildID, _ index: WatchIndex) {
        let audience = run.events[0].audience
        lastDelivery += 1
        let watched = lastDelivery
        var readers = RunReaders(run)
        for list in watchers[channel] ?? ObjectList() {
            guard let guild = list.guilds[guildID], guild.isLive, let subscription = guild.subscription,
                let version = readers.version(for: subscription)
            else { continue }
            guild.lastDelivery = watched
            deliveries += UInt64(version.events.count)
            subscription.subscriber.receive(version)
        }
        for event in run.events where event.mark != nil || event.kind == .messageDelete || run.hasRollback {
            let activity = index.activity(of: channel, audience: audience)
            activity.saw(event)
            switch event.kind {
            case .messageCreate: announce(event, in: activity, of: guildID, index, except: watched)
            case .messageDelete, .messageDeleteBulk: recount(after: event, in: activity, index)
            default: break
            }
        }
    }

    /// - Parameter watched: the `lastDelivery` of the sessions that have the message already.
    private func announce(
        _ event: StreamEvent, in activity: ChannelActivity, of guildID: GuildID, _ index: WatchIndex,
        except watched: UInt64
    ) {
        guard let message = NewMessage(event, in: activity.id, of: guildID) else { return }
        activity.created(message.id, mentionsAnybody: !message.mentioned.isEmpty || message.mentioned.isEdited)
        lastDelivery += 1
        let delivery = lastDelivery
        var readers = RunReaders(EventRun([event]))
        func send(_ run: EventRun, to guild: WatchedGuild) {
            guard guild.lastDelivery != watched, guild.lastDelivery != delivery else { return }
            guild.lastDelivery = delivery
            deliveries += 1
            guild.subscription?.subscriber.receive(run)
        }
        let own = message.mentioned.author.map { index.sessions(of: [$0]) } ?? []
        for guild in own + index.sessions(mentionedBy: message.mentioned, in: event.audience) {
            guard let version = guild.subscription.flatMap({ readers.version(for: $0) }) else { continue }
            send(version, to: guild)
            count(message, for: guild)
        }
        if message.mentioned.isEdited {
            for guild in index.sessions(mentionedBy: Mentioned(everyone: true), in: event.audience)
            where guild.subscription.flatMap({ readers.version(for: $0) }) != nil {
                recounts.request(message.head, for: guild)
            }
        }
        let notified =
            message.mentioned.notifiesAll
            ? index.sessions(mentionedBy: Mentioned(everyone: true), in: event.audience)
            : index.sessions(notifiedIn: message.places)
        for guild in notified {
            if let version = guild.subscription.flatMap({ readers.version(for: $0) }) { send(version, to: guild) }
        }
        let untold = index.takeUntold(of: activity)
        guard !untold.isEmpty else { return }
        let unread = EventRun([.unread(message.id, in: activity.id, of: guildID)])
        for guild in untold where guild.lastDelivery != watched {
            guard guild.subscription.flatMap({ readers.version(for: $0) }) != nil else { continue }
            // It is the session's own message, or its ack has overtaken it.
            if guild.list.hasRead(message.id, in: activity.id) { activity.arm(guild) } else { send(unread, to: guild) }
        }
    }

    /// The client counts a new mention itself, and takes its own message for an ack. Either outdates a count from Postgres.
    private func count(_ message: NewMessage, for guild: WatchedGuild) {
        let channel = message.head.channelID
        if message.mentioned.author == guild.subscription?.subscriber.userID {
            guild.list.mark(message.id, in: channel, by: .ownMessage)
            guild.recounts[channel] = nil
            guild.shownUnread[channel] = nil
            if !guild.list.channels.contains(channel) { guild.index.channels[channel]?.arm(guild) }
        } else if guild.recounts[channel] != nil || message.id <= guild.countedUpTo {
            recounts.request(message.head, for: guild)
        }
    }

    private func recount(after event: StreamEvent, in activity: ChannelActivity, _ index: WatchIndex) {
        let id = event.kind == .messageDeleteBulk ? nil : event.messageID
        if event.kind == .messageDelete { activity.deleted(id) }
        if event.mentioned == nil, let id, activity.hasNoMentions(from: id) { return }
        let changed = event.deletedMentions
        let own = changed.author.map { index.sessions(of: [$0]) } ?? []
        var readers = RunReaders(EventRun([event]))
        for guild in own + index.sessions(mentionedBy: changed, in: event.audience) {
            guard guild.subscription.flatMap({ readers.version(for: $0) }) != nil else { continue }
            recount(activity.id, after: event, for: guild)
        }
    }

    private func recount(_ channel: ChannelID, after event: StreamEvent, for guild: WatchedGuild) {
        if event.kind == .messageDelete, event.mentioned?.author == guild.subscription?.subscriber.userID,
            let id = event.messageID
        {
            guild.list.retract(id, in: channel)
        }
        recounts.request(event.head(in: channel), for: guild)
    }

    /// Follows the members' own GUILD_MEMBER_UPDATE, for their roles.
    func follow(_ event: StreamEvent, for guild: WatchedGuild) {
        guard event.kind == .guildMemberUpdate, event.subject == guild.subscription?.subscriber.userID,
            let roles = event.json["roles"]?.arrayValue
        else { return }
        guild.index.update(guild) { guild.roles = roles.compactMap(\.snowflakeValue) }
    }

    /// Decides as `deliver` does, for a session in the event's audience that is not live yet.
    /// - Returns: the event, CHANNEL_UNREAD in its place, or nothing.
    func filter(_ event: StreamEvent, for guild: WatchedGuild) -> StreamEvent? {
        let user = guild.subscription?.subscriber.userID
        switch event.topic {
        case .other:
            if event.mayEndThreadAccess { guild.dropUnsafeRecounts() }
            return event
        case .member:
            follow(event, for: guild)
            let hearsCrowd = guild.subscription?.subscriber.hearsCrowd(of: .guild(guild.id)) == true
            return event.subject == user || guild.hearsMembers || hearsCrowd ? event : nil
        case .channel(let channel):
            let isWatched = guild.list.channels.contains(channel)
            switch event.kind {
            case .messageCreate:
                guard let message = NewMessage(event, in: channel, of: guild.id) else { break }
                let isConcerned = message.mentioned.author == user || guild.isMentioned(by: message.mentioned)
                if isConcerned { count(message, for: guild) }
                if message.mentioned.isEdited { recounts.request(message.head, for: guild) }
                let isRead = guild.list.hasRead(message.id, in: channel)
                let isShown = guild.shownUnread[channel].map { $0 < message.id } ?? false
                if !isRead { guild.shownUnread[channel] = MessageID(0) }
                if isWatched || isConcerned || guild.list.rules[guild.id]?.notifies(in: message.places) == true {
                    return event
                }
                if message.mentioned.notifiesAll { return event }
                return isRead || isShown ? nil : .unread(message.id, in: channel, of: guild.id)
            case .messageDelete, .messageDeleteBulk:
                let changed = event.deletedMentions
                if changed.author == user || guild.isMentioned(by: changed) {
                    recount(channel, after: event, for: guild)
                }
            default: break
            }
            return isWatched ? event : nil
        }
    }
}

/// What routing needs of a MESSAGE_CREATE.
private struct NewMessage {
    let id: MessageID
    let mentioned: Mentioned
    let head: ChannelHead
    private let parent: ChannelID?
    private let guildID: GuildID

    init?(_ event: StreamEvent, in channel: ChannelID, of guildID: GuildID) {
        guard let id = event.messageID else { return nil }
        self.id = id
        self.guildID = guildID
        mentioned = event.mentioned ?? Mentioned(message: event.json)
        head = event.head(in: channel)
        parent = event.audience.channel
    }

    /// As in `NotificationRule.notifies`.
    var places: [Snowflake?] { [head.channelID, parent, mentioned.category, guildID] }
}

extension StreamEvent {
    /// The mentions that a deletion removes. If its owner did not say, they may be anybody's.
    fileprivate var deletedMentions: Mentioned { mentioned ?? Mentioned(everyone: true) }

    /// Whether its readers may have lost a private thread.
    var mayEndThreadAccess: Bool { (kind == .threadDelete || kind == .threadListSync) && audience.users != nil }
}
