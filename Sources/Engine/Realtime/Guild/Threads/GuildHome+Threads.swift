import FluxCommands
import FluxCore
import FluxStore
import NIOCore

/// The effects of messages and of time on threads.
extension GuildHome {
    /// Looks for idle threads now, and then once a minute while any thread is active.
    func watchIdleThreads() {
        guard !isWatchingThreads, loop.guilds[guildID] === self, state?.threads.active.isEmpty == false else { return }
        if state?.threads.idle(at: .now()).isEmpty == false { followUp(.thread(.archiveIdle, guildID), by: .nobody) }
        isWatchingThreads = true
        loop.executor.eventLoop.scheduleTask(in: .minutes(1)) { [weak self, weak loop] in
            guard let self, loop != nil else { return }
            isWatchingThreads = false
            watchIdleThreads()
        }
    }

    /// Ends the timeouts that are over, and sets a timer for the next. It waits a minute at most, because the clock may be set.
    func watchTimeouts() {
        timeoutTimer?.cancel()
        guard loop.guilds[guildID] === self else { return }
        let now = Timestamp.now()
        for event in state?.endTimeouts(at: now, listens: watchers.contains) ?? [] { publish(event) }
        guard let next = state?.timeouts.values.min() else { return }
        let wait = TimeAmount.microseconds(min(next.microseconds - now.microseconds, 60_000_000))
        timeoutTimer = loop.executor.eventLoop.scheduleTask(in: wait) { [weak self, weak loop] in
            if loop != nil { self?.watchTimeouts() }
        }
    }

    /// Keeps a thread's counts. Loading the guild counts new messages again, so only a deletion is stored.
    func count(_ kind: EventKind, body: [UInt8], about messageID: MessageID?, inThread id: ChannelID) {
        let deleted: [MessageID?] =
            switch kind {
            case .messageDelete: [messageID]
            case .messageDeleteBulk: (try? JSON.parse(body))?.elements("ids").map(\.snowflakeValue) ?? []
            default: []
            }
        // A post's first message is not counted.
        let step = kind == .messageCreate && messageID != id ? 1 : -deleted.count { $0 != id }
        state?.threads.modify(id) { channel in
            let count = channel.thread?.messageCount ?? 0
            channel.thread?.messageCount = max(0, count + step)
            channel.thread?.totalSent += max(0, step)
        }
        guard step < 0 else { return }
        guard let thread = state?.threads[id] else {
            return commitInBackground(.uncount(deleted.compactMap(\.self), inKeptThread: id))
        }
        // If the lane is full, the thread's next change stores the counts.
        commitInBackground(.setThreadCounts(thread))
        rereadLastWriter(of: id)
        if let answerID = thread.post?.answerID, deleted.contains(answerID) {
            followUp(.thread(.forgetAnswer, id, target: answerID), by: .nobody)
        }
    }

    /// A message was shown. Its author's pause begins, and in a thread the author and those mentioned join.
    func accepted(_ message: Message, from caller: Caller) {
        state?.accept(message, from: caller.userID, at: .now())
        guard let details = state?.threads[message.channelID]?.thread, state?.isMember(caller.userID) == true,
            GuildThreads.room(in: details) != 0,
            (message.mentions + [caller.userID]).contains(where: { details.members[$0] == nil })
        else { return }
        followUp(
            .thread(.gather, message.channelID), by: caller, body: .array(outsiders(namedIn: message).map { JSON($0) }))
    }

    /// Those whom a message in a thread mentions and who have not joined it, or have joined as staff and are none any more.
    func outsiders(namedIn message: Message) -> [UserID] {
        guard let thread = state?.threads[message.channelID], let details = thread.thread else { return [] }
        let mentioned = message.mentions.filter {
            details.members[$0] == nil || details.followers.contains($0) && state?.sees($0, thread) != true
        }
        guard !mentioned.isEmpty else { return [] }
        // A reply notifies without naming. It must not bring back somebody who was removed.
        return mentioned.filter(Set(ScannedMentions(scanning: message.mentioningText).users).contains)
    }
}
