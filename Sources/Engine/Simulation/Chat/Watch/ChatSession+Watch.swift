import FluxCore
import FluxRealtime
import FluxStore

/// What `Session` and `SessionActor` do around production's `WatchRouter`.
extension ChatSession {
    /// Op 102.
    func watch(_ channels: [ChannelID], nonce: String) {
        if let watchList { receive(node.registry.watching.watch(channels, nonce: nonce, for: watchList)) }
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
        node.registry.watching.setNotifications(settings, for: watchList)
    }

    /// Adds the mention counts of channels that have no read state to READY. Unlike the others, they are read after the snapshots.
    func countUnopened(_ snapshot: ReadySnapshot, _ completion: @escaping (ReadySnapshot) -> Void) {
        let questions = snapshot.guilds.values.flatMap { guild -> [MentionQuestion] in
            guild.mentions.channels.filter { snapshot.user.readStates[$0] == nil }.map {
                MentionQuestion(userID: userID, channelID: $0, readUpTo: guild.mentions.since)
            }
        }
        guard !questions.isEmpty else { return completion(snapshot) }
        world.read(for: node) { stored in
            questions.map { stored.count($0) }
        } _: { [self] (answers: [MentionCount?]?) in
            var snapshot = snapshot
            if answers == nil { snapshot.isFresh = false }
            for (question, answer) in zip(questions, answers ?? []) {
                guard let count = answer?.count, count > 0 else { continue }
                snapshot.user.readStates[question.channelID] = ReadAck(
                    channelID: question.channelID, messageID: MessageID(0), mentionCount: count)
                snapshot.countedUpTo = .lowest(atMilliseconds: world.wallClock(of: node.id) + 1_000)
            }
            completion(snapshot)
        }
    }

    /// Prepares the subscription to a guild whose snapshot is here. - Parameter ready: nil if the guild comes after READY.
    func prepareWatching(_ id: GuildID, _ guild: GuildSnapshot, ready: ReadySnapshot?) {
        guard let watchList else { return }
        var opening = WatchOpening(
            roles: guild.roles, isLarge: false, mentions: guild.mentions, isFresh: ready?.isFresh == true)
        opening.isAfterReady = ready == nil
        opening.epoch = guild.position.epoch
        if let ready {
            opening.countedUpTo = ready.countedUpTo
            opening.readStates = { ready.user.readStates }
            for (channel, state) in ready.user.readStates.sorted(by: { $0.key < $1.key })
            where (!ready.isFresh || guild.mentions.isOwnerNew) && state.mentionCount > 0
                && guild.visibility.contains(channel)
            {
                opening.recounts.append(ChannelHead(channelID: channel, sequence: 0, epoch: 0))
            }
        }
        node.registry.watching.open(id, opening, for: watchList)
    }

    /// Takes over what the session watched on another node.
    func restore(_ state: WatchState?) {
        guard let state, let watchList else { return }
        world.auditor.watch.moves += 1
        guard world.bug != .watchListLostInMove else { return }
        node.registry.watching.restore(world.cluster.wire.read(state, spokenIn: .next), into: watchList)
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

    /// The newest decision that the node's last recount of a channel has read.
    private func lastCounted(in channel: ChannelID) -> Int? {
        let head = node.recountedHeads[channel]?.sequence ?? 0
        return world.messages.log(of: channel).entries.last { $0.sequence <= head && $0.decision != nil }?.decision
    }
}
