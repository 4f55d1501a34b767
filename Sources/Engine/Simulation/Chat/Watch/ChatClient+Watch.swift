import FluxCore
import FluxRealtime

/// How a client changes its list of watched channels, and catches up with those that enter it.
extension ChatClient {
    /// Whether every event of a channel is due.
    func watches(_ channel: ChannelID) -> Bool {
        watch?.watched.contains(channel) != false || directs.contains(channel)
    }

    /// Opens other channels, hides its tab, or marks a channel as read.
    func browse() {
        guard let watch, isReady else { return }
        switch Int.random(in: 0..<10, using: &world.random) {
        case 0: request([], watch)
        case 1..<5:
            let kept = watch.wanted.filter { _ in world.chance(0.4) }
            request(kept + [world.pick(world.pick(world.guilds).channels)], watch)
        default: acknowledge(world.pick(world.pick(world.guilds).channels), watch)
        }
    }

    /// Where it writes next. A message of its own is an ack, so most channels must be left alone.
    func channelToWriteIn() -> ChannelID? {
        guard let watch, !world.chance(0.03) else { return world.pick(world.pick(world.guilds).channels) }
        return watch.wanted.last
    }

    /// Op 102.
    private func request(_ channels: [ChannelID], _ watch: ClientWatch) {
        watch.lastNonce += 1
        let nonce = watch.lastNonce
        watch.wanted = channels
        watch.requests[nonce] = channels
        say { $0.watch(channels, nonce: String(nonce)) }
    }

    /// READY: the list of IDENTIFY holds.
    func beginWatching(_ snapshot: ReadySnapshot) {
        guard let watch else { return }
        (watch.watched, watch.requests, watch.lastMessages) = (watch.wanted, [:], [:])
        watch.lastAck = nil
        for guild in world.guilds {
            watch.roles[guild.id] = snapshot.guilds[guild.id]?.roles
            for channel in guild.channels {
                guard let badge = watch.badges[channel] else { continue }
                let state = snapshot.badges?.states[guild.id]?.map(\.state).first { $0.channelID == channel }
                badge.readMark = state?.lastMessageID ?? MessageID(0)
                badge.droppedMark = MessageID(0)
                badge.deletedTail = nil
                badge.mentions = state?.mentionCount ?? 0
                badge.newest = snapshot.guilds[guild.id]?.newestMessages[channel] ?? MessageID(0)
            }
        }
    }

    /// RESUMED: the last request may have been lost with the connection.
    func resumeWatching() {
        guard let watch, !watch.requests.isEmpty else { return }
        request(watch.wanted, watch)
    }

    /// WATCH_ACK.
    func listChanged(_ body: JSON, _ watch: ClientWatch) {
        guard let nonce = body["nonce"]?.stringValue.flatMap({ Int($0) }), let channels = watch.requests[nonce] else {
            return violate("I6: a WATCH_ACK answers no request")
        }
        watch.requests = watch.requests.filter { $0.key > nonce }
        let former = exchange(&watch.watched, with: channels)
        world.auditor.watch.listChanges += 1
        world.auditor.trace(world.now, "client \(number) watches \(channels.map(\.short))")
        let heads = body["channels"]?.arrayValue ?? []
        for id in heads.compactMap({ $0["id"]?.snowflakeValue }) where views[id] == nil {
            violate("I7: WATCH_ACK names channel \(id), which it may not view")
        }
        for channel in world.guilds.flatMap(\.channels) where former.contains(channel) != channels.contains(channel) {
            guard let view = views[channel] else { continue }
            view.abandonRequests()
            guard channels.contains(channel) else { continue }
            let head = heads.first { $0["id"]?.snowflakeValue == channel }
            if head?["last_seq"]?.intValue == Int(view.head.sequence), head?["epoch"]?.intValue == Int(view.head.epoch)
            {
                continue
            }
            world.auditor.watch.catchUps += 1
            view.waiting = []
            // During a replay, RESUMED asks.
            if isReady { ask(channel, view) }
        }
    }
}
