import FluxCore
import FluxRealtime
import FluxStore

/// What `Session` and `SessionActor` do around production's `WatchRouter`.
extension ChatSession {
    /// Op 102.
    func watch(_ channels: [ChannelID], nonce: String) {
        if let watchList { receive(loop.registry.watching.watch(channels, nonce: nonce, for: watchList)) }
    }

    /// Passes an ack to the user's owner.
    func markRead(_ ack: ReadAck) {
        node.tell(userID, { $0.acknowledge(ack) }, { _ in })
    }

    /// Takes the person's notification settings, which never change here.
    func setNotifications(_ watch: ClientWatch?) {
        guard let watchList, let (guild, channel) = watch?.notifying else { return }
        let settings: JSON = [
            "guild_id": JSON(guild), "channel_overrides": [["channel_id": JSON(channel), "message_notifications": 0]],
        ]
        loop.registry.watching.setNotifications(settings, for: watchList)
    }

    /// As `RealtimeServices.badges`; nil if Postgres could not be asked, or the session does not watch.
    func countBadges(in snapshots: [GuildID: GuildSnapshot], _ completion: @escaping (OpeningBadges?) -> Void) {
        guard watchList != nil else { return completion(nil) }
        let (guilds, all, userID) = (snapshots.mapValues(\.opening), world.guilds, userID)
        world.read(for: node) {
            $0.badgeSources(of: userID, in: all)
        } _: { [self] (person: BadgeSources?) in
            guard let person else { return completion(nil) }
            let (cached, missing) = node.mentionCache.find(
                guilds.flatMap { person.keys(in: $0.key, at: $0.value.heads?.version) })
            world.read(for: node) { stored in
                missing.map { stored.mentionList(of: $0.target, in: all) }
            } _: { [self] (read: [MentionList]?) in
                guard let read else { return completion(nil) }
                var lists = cached
                for (key, list) in zip(missing, read) {
                    lists[key.target] = list
                    node.mentionCache.insert(list, for: key)
                }
                completion(OpeningBadges(person, lists: lists, guilds: guilds) { _ in false })
            }
        }
    }

    /// Says so if a CHANNEL_UNREAD or a MENTIONS_UPDATE tells of what happened in a channel after it was taken (I7).
    func checkBadgeMayBeSeen(_ event: StreamEvent) {
        guard event.kind == .channelUnread || event.kind == .mentionsUpdate, world.access.hasLost(userID),
            let body = try? JSON.parse(event.body), let channel = body["channel_id"]?.snowflakeValue,
            let taken = world.access.taken(channel, from: userID),
            let number = body["last_message_id"]?.snowflakeValue.flatMap({ world.ledger.creation(of: $0, in: channel) })
                ?? lastCounted(in: channel),
            world.ledger.decisions[number].epoch >= taken.position.epoch,
            world.ledger.times[number] > taken.acknowledgedAt
        else { return }
        world.auditor.violate(
            world.now, "I7: user \(userID) is told \(event.kind) of channel \(channel), as it is after it was taken")
    }

    /// The newest decision that the loop's last recount of a channel has read.
    private func lastCounted(in channel: ChannelID) -> Int? {
        // A count that comes with its guild is as of the snapshot.
        if case .guild(let guild)? = world.places[channel],
            subscriptions[guild.key].map({ $0.visibility == nil }) == true
        {
            return nil
        }
        let head = loop.recountedHeads[channel]?.sequence ?? 0
        return world.messages.log(of: channel).entries.last { $0.sequence <= head && $0.decision != nil }?.decision
    }
}
