import FluxCore
import FluxStore

/// One loop's watching sessions (protocol 10.7): their lists, and what their users read. `WatchRouter+Delivery` routes a channel's events.
///
/// Part of `SubscriptionRegistry`, and like it without I/O. Confined to its loop.
package final class WatchRouter {
    package let recounts = RecountQueue()
    /// The lists that name a channel, whether or not their sessions may view it. A list without guilds is not here.
    private(set) var watchers: [ChannelID: ObjectList<WatchList>] = [:]
    /// Counts the deliveries, for `WatchedGuild.lastDelivery`.
    var lastDelivery: UInt64 = 0
    /// How many times an event was handed to a subscriber here.
    var deliveries: UInt64 = 0

    // MARK: Subscriptions

    func add(_ subscription: Subscription, of list: WatchList, to stream: StreamSubscribers) {
        let index = stream.watchIndex ?? WatchIndex(subscription.key.id, stream: stream)
        stream.watchIndex = index
        index.count += 1
        if list.guilds.isEmpty { link(list, to: list.channels) }
        let guild = WatchedGuild(subscription, list: list, index: index)
        list.guilds[guild.id] = guild
        subscription.watched = guild
    }

    func remove(_ guild: WatchedGuild, from stream: StreamSubscribers) {
        guild.index.remove(guild)
        guild.index.count -= 1
        if guild.index.count == 0 { stream.watchIndex = nil }
        guild.subscription?.watched = nil
        guild.subscription = nil
        guild.list.guilds[guild.id] = nil
        if guild.list.guilds.isEmpty { unlink(guild.list, from: guild.list.channels) }
    }

    /// A guild's snapshot is here. Call it just before `SubscriptionRegistry.becomeLive`.
    package func open(_ guildID: GuildID, _ opening: WatchOpening, for list: WatchList) {
        guard let guild = list.guilds[guildID] else { return }
        (guild.roles, guild.isLarge) = (opening.roles, opening.isLarge)
        (guild.joinedAt, guild.countedUpTo) = (opening.mentions.since, opening.countedUpTo)
        for id in opening.outdated { recounts.request(.start(of: id), for: guild, checksUnread: true, isReader: false) }
        var tails = opening.mentions.deletedTails
        var states: [ChannelID: ReadState]?
        switch opening.arrival {
        case .withReady(let tailHeads):
            tails.removeAll { tailHeads[$0.channelID] == $0.sequence }
            states = opening.readStates?.reduce(into: [:]) { $0[$1.channelID] = $1 }
        case .later(let shown):
            for state in (opening.readStates ?? []).sorted(by: { $0.channelID < $1.channelID }) {
                let (id, mark) = (state.channelID, state.lastMessageID)
                guard shown.map({ state.mentionCount > 0 || $0[id] != mark }) ?? (mark == MessageID(0)) else {
                    continue
                }
                // An ack that the client has got meanwhile may be newer than the count.
                if guild.earlyAcks.isEmpty {
                    guild.subscription?.subscriber.receive(
                        .mentions(state.mentionCount, after: mark, in: id, of: guildID))
                } else {
                    recounts.request(.start(of: id), for: guild, checksMark: true, isReader: false)
                }
            }
            guard shown == nil else { break }
            guild.revealed = nil
            recounts.search(.marked, for: guild)
        }
        // A recount that finds READY's mark and count sends nothing.
        for channel in (opening.mentions.recent + tails).map(\.channelID) + guild.earlyAcks.map(\.channelID) {
            if let id = states?[channel]?.lastMessageID, id != MessageID(0) { list.mark(id, in: channel) }
        }
        let shortened = Set(opening.mentions.deletedTails.map(\.channelID))
        for head in opening.mentions.recent + tails {
            recounts.request(
                head, for: guild, shown: states.map { $0[head.channelID]?.mentionCount ?? 0 },
                checksUnread: shortened.contains(head.channelID))
        }
        guard let states else { return }
        // The client has a channel's newest id from the snapshot, or gets a later one. It may not have a thread at all, nor what
        // another owner has shown.
        for (id, activity) in guild.index.channels where activity.audience == .viewers(of: id) {
            guard let newest = activity.newest, activity.head?.epoch == opening.epoch, !shortened.contains(id),
                newest > max(list.marks[id] ?? states[id]?.lastMessageID ?? MessageID(0), guild.joinedAt)
            else { continue }
            guild.shownUnread[id] = newest
        }
    }

    /// Gives a session that has moved here its marks and its list back. Call it after subscribing, and before the streams go on.
    package func restore(_ state: WatchState, into list: WatchList) {
        list.marks = state.marks
        replaceChannels(of: list, with: state.channels)
        list.rules = state.rules
        for guild in list.orderedGuilds {
            guard let former = state.guilds[guild.id] else { continue }
            (guild.roles, guild.isLarge) = (former.roles, former.isLarge)
            (guild.joinedAt, guild.countedUpTo) = (former.joinedAt, former.countedUpTo)
            for head in former.recounts {
                if head.channelID == MentionQuestion.Search.marked.id { guild.revealed = nil }
                recounts.request(head, for: guild, checksMark: true, isReader: false)
            }
            guild.arrivedWithRetractions = Set(former.retracted.keys)
            for (channel, id) in former.retracted.sorted(by: { $0.key < $1.key }) {
                let activity = guild.index.activity(of: channel, audience: .nobody)
                activity.learn(ofRetracted: id)
                recounts.request(activity.head ?? .start(of: channel), for: guild, checksUnread: true, isReader: false)
            }
        }
    }

    /// The subscription has its snapshot, so it knows which channels are its guild's.
    func takeEarlyAcks(of guild: WatchedGuild) {
        for ack in exchange(&guild.earlyAcks, with: []) where guild.has(ack) { read(ack, in: guild) }
    }

    /// The member's view has changed from `former`.
    func accessChanged(of guild: WatchedGuild, from former: ChannelVisibility?, _ change: AccessChange) {
        if !change.hidden.isEmpty { guild.doubtThreads() }
        guard !change.revealed.isEmpty else { return }
        for event in change.revealed where event.kind == .channelCreate {
            let channel = event.json
            if let head = ChannelHead(ofUsed: channel) { recounts.request(head, for: guild, checksMark: true) }
            // A channel without a message may still have private threads.
            guard let id = channel["id"]?.snowflakeValue else { continue }
            guild.revealed?.insert(id)
            recounts.search(.marked, for: guild)
        }
        for activity in guild.index.channels.values {
            guard let channel = activity.audience.channel, former?.contains(channel) != true, guild.mayView(channel)
            else { continue }
            activity.arm(guild)
        }
    }

    func follow(_ change: ThreadViewChange, for guild: WatchedGuild) {
        if change.mayEndAccess { guild.doubtThreads() }
        guard change.leavers?.contains(where: { $0 == guild.subscription?.subscriber.userID }) != false else { return }
        for head in change.heads { recounts.request(head, for: guild, checksUnread: true) }
        guard !change.parents.isEmpty else { return }
        guild.revealed?.formUnion(change.parents)
        recounts.search(.marked, for: guild)
    }

    // MARK: The list

    /// Replaces a session's list (op 102). - Returns: the WATCH_ACK, which the caller dispatches at once.
    package func watch(_ channels: [ChannelID], nonce: String?, for list: WatchList) -> StreamEvent {
        let left = replaceChannels(of: list, with: channels)
        var heads: [ChannelHead] = []
        for guild in list.orderedGuilds {
            for channel in left {
                guild.shownUnread[channel] = nil
                guard let activity = guild.index.channels[channel] else { continue }
                activity.arm(guild)
                // It may have acked before it had caught up.
                if guild.isLive, let newest = activity.newest, list.marks[channel] ?? newest < newest,
                    activity.isVisible(to: guild)
                {
                    guild.subscription?.subscriber.receive(.unread(newest, in: channel, of: guild.id))
                }
            }
            guard guild.isLive, let subscription = guild.subscription else { continue }
            if guild.isLarge { guild.index.stream.regroup(subscription) }
            guard !guild.index.channels.isEmpty else { continue }
            for channel in list.channels {
                guard let activity = guild.index.channels[channel], activity.isVisible(to: guild) else { continue }
                if let head = activity.head { heads.append(head) }
            }
        }
        return .watching(heads, nonce: nonce)
    }

    /// - Returns: the channels that have left the list.
    @discardableResult
    private func replaceChannels(of list: WatchList, with channels: [ChannelID]) -> [ChannelID] {
        let (old, new) = (list.channels, WatchList.distinct(channels))
        let left = old.filter { !new.contains($0) }
        list.channels = new
        if !list.guilds.isEmpty {
            unlink(list, from: left)
            link(list, to: new.filter { !old.contains($0) })
        }
        return left
    }

    private func link(_ list: WatchList, to channels: [ChannelID]) {
        for channel in channels { watchers[channel, default: ObjectList()].append(list) }
    }

    private func unlink(_ list: WatchList, from channels: [ChannelID]) {
        for channel in channels {
            watchers[channel]?.remove(list)
            if watchers[channel]?.isEmpty == true { watchers[channel] = nil }
        }
    }

    // MARK: The user's own events

    /// Follows an event of the user's stream, after the session has got it.
    func follow(_ event: StreamEvent, for subscriber: any StreamSubscriber) {
        guard let list = subscriber.watchList else {
            guard event.kind == .messageAck, let ack = ReadAck(event.json), ack.isManual, ack.guildID != nil else {
                return
            }
            return subscriber.checkMark(after: ack)
        }
        switch event.kind {
        case .messageAck:
            guard let ack = ReadAck(event.json) else { return }
            // The mark of an own message in a DM is for nobody, because only watching sessions get back the count that it clears.
            if event.audience == .nobody {
                guard !list.hasRead(ack.messageID, in: ack.channelID) else { return }
                subscriber.receive(StreamEvent(kind: event.kind, body: event.body))
            }
            acknowledged(ack, for: list)
        case _ where event.changesBlock:
            for guild in list.orderedGuilds { recounts.search(.mentioned, for: guild) }
        case .userGuildSettingsUpdate: setNotifications(event.json, for: list)
        default: break
        }
    }

    /// Takes in an entry of `user_guild_settings`.
    package func setNotifications(_ settings: JSON, for list: WatchList) {
        guard let id = settings["guild_id"]?.snowflakeValue else { return }
        let change = { list.rules[id] = NotificationRule(settings) }
        if let guild = list.guilds[id] { guild.index.update(guild, change) } else { change() }
    }

    /// The session has just got a MESSAGE_ACK.
    package func acknowledged(_ ack: ReadAck, for list: WatchList) {
        for guild in list.orderedGuilds {
            if guild.isBuffering {
                if guild.earlyAcks.count < WatchedGuild.earlyAckLimit { guild.earlyAcks.append(ack) }
            } else if guild.has(ack) {
                return read(ack, in: guild)
            }
        }
        // Perhaps a thread whose first event has yet to reach this loop.
        list.mark(ack.messageID, in: ack.channelID, isManual: ack.isManual)
    }

    /// The client now takes the channel for read and has the ack's count. Both are wrong if newer messages have come.
    private func read(_ ack: ReadAck, in guild: WatchedGuild) {
        let (channel, list) = (ack.channelID, guild.list)
        let mark = list.mark(ack.messageID, in: channel, isManual: ack.isManual)
        let activity = guild.sees(channel) ? guild.index.channels[channel] : nil
        // Until it is live, the session is elsewhere in the stream than the loop.
        let newest = guild.isLive ? activity?.newest : nil
        if !list.channels.contains(channel), let activity {
            if let newest, newest > mark {
                guild.subscription?.subscriber.receive(.unread(newest, in: channel, of: guild.id))
            } else {
                activity.arm(guild)
            }
        }
        // An own message may have been stored before or after a manual ack, and their events come in different streams.
        let checksMark = ack.isManual || guild.recounts[channel]?.checksMark == true
        // A queued recount may owe the client a later mark than the ack's.
        let mayLackMark = guild.recounts[channel] != nil && ack.messageID < max(mark, newest ?? mark)
        if newest != nil, !checksMark, !mayLackMark, activity?.hasNoMentions(after: mark) == true {
            guild.recounts[channel] = nil
        } else {
            recounts.request(
                activity?.head ?? .start(of: channel), for: guild,
                shown: mayLackMark && ack.messageID < mark ? nil : ack.mentionCount, checksUnread: newest == nil,
                checksMark: checksMark, isReader: activity != nil)
        }
    }
}
