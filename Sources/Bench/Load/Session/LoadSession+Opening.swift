import FluxCore

extension LoadSession {
    /// Where a channel's log stands, and its newest message or 0.
    typealias Head = (place: Place, message: UInt64)

    /// READY: a session begins. After the first one the logs of channels that have moved are asked for.
    func ready(_ body: JSON) {
        let isFirst = views.isEmpty
        guard machine.ready(mayAnswerResume: browser?.isOlder == false) else {
            return loop.violations.note(.malformed, "\(person.name): READY was not asked for")
        }
        becameLive()
        sessionID = body["session_id"]?.stringValue ?? ""
        generation += 1
        if person.usesWatch, body["watch"]?.boolValue != true {
            loop.violations.note(.refused, "\(person.name): watch was not granted")
        }
        // IDENTIFY had the list.
        openChannels.confirm()
        switchedAt = nil
        resetBadges(body)
        let heads = heads(in: body)
        let isPart = body["guilds"]?.arrayValue?.contains { $0["unavailable"]?.boolValue == true } == true
        pendingLogs = []
        absent = []
        isAsking = false
        earlyAnswer = nil
        if isFirst {
            views = channelNumbers.map { _ in ChannelView(from: Place(epoch: 0, seq: 0)) }
            unseen = Set(views.indices)
            if person.usesWatch, person.isLooking { unopened = unseen.subtracting(openChannels.wanted) }
        }
        for (slot, channel) in channelNumbers.enumerated() {
            if let head = heads[channel] {
                shown(slot, at: head)
            } else if isPart {
                // A guild may be without an owner for a moment, when nodes fail or slots move.
                absent.insert(slot)
            } else {
                loop.violations.note(
                    .malformed, "\(person.name): READY does not tell of channel \(loop.channels.ids[channel])")
            }
        }
        if !isFirst { loop.counters.lostSessions += 1 }
        followMemberList()
        browserBecameReady(isReturn: !isFirst)
        askForLogs(overREST: browser?.isOlder == true)
        browser?.earlyRequest = nil
        sendOpen()
    }

    /// Where a channel stands: what there was before its first sight is not asked for; if it has moved since, its log is pending.
    private func shown(_ slot: Int, at head: Head) {
        if slot < badges.count { badges[slot].learn(of: head.message) }
        if unseen.remove(slot) != nil {
            views[slot] = ChannelView(from: head.place)
            return
        }
        guard follows(slot), views[slot].head != head.place || views[slot].isCatchingUp else { return }
        views[slot].beginCatchUp(at: head.place)
        pendingLogs.append(slot)
    }

    /// GUILD_CREATE: a guild that READY called unavailable is there.
    func guildCame(_ body: JSON) {
        guard !absent.isEmpty else { return }
        noteReopening()
        let heads = heads(in: ["guilds": [body]])
        for slot in absent.sorted() {
            guard let head = heads[channelNumbers[slot]] else { continue }
            absent.remove(slot)
            shown(slot, at: head)
        }
        askForLogs()
    }

    func resumed() {
        let before = machine.resumptions
        guard machine.resumed() else {
            return loop.violations.note(.malformed, "\(person.name): RESUMED was not asked for")
        }
        guard machine.resumptions > before else { return }
        becameLive()
        loop.counters.resumptions += 1
        browser?.earlyRequest = nil
        sendWatchList()
        followMemberList()
        askForLogs()
        sendOpen()
    }

    /// Where READY says that each channel stands.
    private func heads(in ready: JSON) -> [Int: Head] {
        let guilds = ready["guilds"]?.arrayValue ?? []
        return heads(
            of: guilds.flatMap { $0["channels"]?.arrayValue ?? [] } + (ready["private_channels"]?.arrayValue ?? []))
    }

    func heads(of channels: [JSON]) -> [Int: Head] {
        var heads: [Int: Head] = [:]
        for channel in channels {
            guard let id = channel["id"]?.snowflakeValue, let number = loop.channels.number(of: id.rawValue),
                let seq = channel["last_seq"]?.intValue, let epoch = channel["epoch"]?.intValue
            else { continue }
            heads[number] = (Place(epoch: epoch, seq: seq), channel["last_message_id"]?.snowflakeValue?.rawValue ?? 0)
        }
        return heads
    }
}
