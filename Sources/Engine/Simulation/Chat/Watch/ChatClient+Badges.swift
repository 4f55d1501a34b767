import FluxCore
import FluxRealtime
import FluxStore

/// A watching client's unread marks and mention counts, kept as protocol 10.7 says, and its checks of what it is sent.
extension ChatClient {
    /// Marks a channel as read: up to what it knows, up to now, or as another device of its user would.
    func acknowledge(_ channel: ChannelID, _ watch: ClientWatch) {
        guard views[channel] != nil, let badge = watch.badges[channel] else { return }
        var ack = ReadAck(channelID: channel, messageID: badge.newest)
        switch Int.random(in: 0..<10, using: &world.random) {
        case 0..<5: break
        case 5..<8: ack.messageID = .lowest(atMilliseconds: ChatWorld.beginning + 86_400_000)
        default:
            guard let id = world.messages.log(of: channel).order.suffix(20).randomElement(using: &world.random)
            else { return }
            ack.messageID = id
            ack.isManual = world.chance(0.4)
        }
        say { [ack] in $0.markRead(ack) }
    }

    /// An event that only a watching client reads.
    func heardOfBadges(_ event: StreamEvent) {
        guard let watch, let body = try? JSON.parse(event.body) else { return violate("I6: is sent \(event.kind)") }
        if event.kind == .watchAck { return listChanged(body, watch) }
        guard let channel = body["channel_id"]?.snowflakeValue, let badge = watch.badges[channel] else {
            return violate("\(event.kind) of no channel")
        }
        world.auditor.trace(world.now, "client \(number) \(event.kind) \(String(decoding: event.body, as: UTF8.self))")
        if event.kind != .messageAck, views[channel] == nil {
            return violate("I7: is sent \(event.kind) of channel \(channel), which it may not view")
        }
        switch event.kind {
        case .channelUnread where body["deleted_up_to"]?.snowflakeValue != nil:
            let id = body["last_message_id"]?.snowflakeValue ?? MessageID(0)
            let upTo = body["deleted_up_to"]?.snowflakeValue ?? id
            // A new owner's later message may lie below a retracted id, and cross this event. `auditBadges` needs the correction.
            let order = { [world] in world.ledger.creation(of: $0, in: channel) ?? .max }
            if let kept = world.messages.log(of: channel).messages(after: id).last, kept.id <= upTo,
                order(kept.id) <= order(upTo)
            {
                violate("I5: channel \(channel): is told that \(kept.id) is deleted")
            }
            (badge.newest, badge.deletedTail) = (max(badge.newest, id), DeletedTail(after: id, upTo: upTo))
        case .channelUnread:
            guard let id = body["last_message_id"]?.snowflakeValue, world.ledger.creation(of: id, in: channel) != nil
            else { return violate("I5: CHANNEL_UNREAD names no message of channel \(channel)") }
            world.auditor.watch.unreadEvents += 1
            badge.newest = max(badge.newest, id)
        case .mentionsUpdate:
            world.auditor.watch.recounts += 1
            badge.droppedMark = MessageID(0)
            badge.mentions = body["mention_count"]?.intValue ?? -1
            badge.readMark = body["message_id"]?.snowflakeValue ?? MessageID(0)
        default:
            let id = body["message_id"]?.snowflakeValue ?? MessageID(0)
            badge.readMark = body["manual"] == true ? id : max(id, badge.readMark)
            badge.mentions = 0
            badge.wasAcknowledged = true
            checkAcks(before: event, in: channel, watch)
        }
    }

    /// Checks that no stored ack was skipped. The final audit would seldom notice, because the channel's next ack hides the gap.
    private func checkAcks(before event: StreamEvent, in channel: ChannelID, _ watch: ClientWatch) {
        watch.lastAck?.since.insert(channel)
        guard case .headAndVersion(let head, _)? = event.mark,
            let last = exchange(&watch.lastAck, with: (head.sequence, []))
        else { return }
        let skipped = world.messages.readMarks[userID]?.filter {
            $0.value.version > last.version && $0.value.version < head.sequence && !last.since.contains($0.key)
        }
        if let id = skipped?.keys.min() { violate("I12: channel \(id): is not sent a stored ack") }
    }

    /// A channel has come into view.
    func resetBadge(of channel: ChannelID, newest: MessageID?) {
        guard let watch, let badge = watch.badges[channel] else { return }
        badge.droppedMark = max(badge.droppedMark, badge.readMark)
        (badge.newest, badge.readMark, badge.mentions) = (newest ?? MessageID(0), MessageID(0), 0)
        badge.deletedTail = nil
        watch.lastMessages = [:]
    }

    /// The channel's history or log shows a message.
    func learn(of message: MessageID, in channel: ChannelID) {
        if let badge = watch?.badges[channel] { badge.newest = max(badge.newest, message) }
    }

    /// A live event of a guild's channel. - Returns: whether it belongs into the channel's history.
    func count(_ event: StreamEvent, in channel: ChannelID, _ watch: ClientWatch) -> Bool {
        let isWatched = watch.watched.contains(channel)
        guard event.kind == .messageCreate else {
            if !isWatched, event.kind != .channelUpdate {
                violate("I6: is sent \(event.kind) of channel \(channel), which it does not watch")
            }
            return isWatched
        }
        guard let decision = Ledger.number(in: event.body), let message = world.ledger.texts[decision],
            let badge = watch.badges[channel], case .guild(let guild)? = world.places[channel]
        else { return true }
        checkWithheld(before: decision, in: guild, watch)
        if !isWatched {
            world.auditor.watch.notifications += 1
            world.auditor.trace(world.now, "client \(number) is notified of \(message.id) in \(channel.short)")
            // A successor's correction names no category, so it goes to all who want all messages somewhere in the guild.
            let mayNotify = event.mentioned?.category == nil && watch.notifying?.guild == guild.id
            if !mayNotify, !isDue(message, in: guild, watch) {
                violate("I6: is sent \(message.id), which does not concern it")
            }
        }
        badge.newest = max(badge.newest, message.id)
        if message.authorID == userID {
            (badge.readMark, badge.mentions) = (max(badge.readMark, message.id), 0)
        } else if message.id > badge.readMark, message.mentions(userID, withRoles: watch.roles[guild.id] ?? []) {
            badge.mentions += 1
        }
        return isWatched
    }

    /// Whether a message must come although its channel is not watched.
    private func isDue(_ message: Message, in guild: ChatGuild, _ watch: ClientWatch) -> Bool {
        message.authorID == userID || message.channelID == watch.notifying?.channel
            || message.mentions(userID, withRoles: watch.roles[guild.id] ?? [])
    }

    /// Checks the messages that the guild's owner published between the last one that came and this one: none was due, and their
    /// channels show as unread. The final audit alone would miss most mistakes, because the next ack hides them.
    private func checkWithheld(before decision: Int, in guild: ChatGuild, _ watch: ClientWatch) {
        let decided = world.ledger.decisions[decision]
        // A successor's corrections come channel by channel, and may show a message as it was edited later.
        guard decided.kind == .create, !world.isOver(decided.epoch, of: decided.channel) else { return }
        defer { for channel in guild.channels { watch.badges[channel]?.wasAcknowledged = false } }
        guard let last = watch.lastMessages.updateValue(decision, forKey: guild.id),
            world.ledger.decisions[last].epoch == decided.epoch
        else { return }
        guard last < decision else { return violate("I2: \(decided.message) comes twice, or late") }
        for number in last + 1..<decision {
            let other = world.ledger.decisions[number]
            guard other.kind == .create, other.epoch == decided.epoch, guild.channels.contains(other.channel),
                views[other.channel] != nil, let message = world.ledger.texts[number],
                let badge = watch.badges[other.channel]
            else { continue }
            world.auditor.watch.withheld += 1
            if isDue(message, in: guild, watch) {
                violate("I6: channel \(other.channel): is not sent \(message.id), which concerns it")
            } else if message.id > max(badge.readMark, badge.droppedMark), !badge.isUnread, !badge.wasAcknowledged,
                message.id > badge.deletedTail?.upTo ?? MessageID(0)
            {
                violate("I6: channel \(other.channel): shows as read after \(message.id)")
            }
        }
    }
}
