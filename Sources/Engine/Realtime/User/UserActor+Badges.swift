import FluxCluster
import FluxCore
import FluxStore
import NIOCore

/// The DMs whose counts a user's sessions are owed.
struct DirectRecounts {
    struct Entry {
        /// The greatest id that was deleted.
        var deleted = MessageID(0)
        /// Whether it is in the running query, and nothing has changed since.
        var isAsked = false
    }

    var entries: [ChannelID: Entry] = [:]
    var isRunning = false
}

/// The user's part in badges (protocol 10.7). It recounts DMs, because it alone knows their marks, requests and order of events.
extension UserActor {
    /// In milliseconds. It is longer than an own message's mark takes to come.
    private static var recountDelay: Int { 200 }

    /// Recounts what an event may change. - Returns: its body; that of an ack with its guild, where its sessions recount.
    func followBadges(_ kind: EventKind, body: [UInt8]) -> [UInt8] {
        switch kind {
        case .messageAck:
            guard let json = try? JSON.parse(body), let ack = ReadAck(json) else { break }
            if let guildID = services.channels.known(ack.channelID)?.guildID {
                return json.overlaid(with: ["guild_id": JSON(guildID)]).encoded()
            }
            if isUnread(ack.channelID) || ack.mentionCount > 0 {
                recount(ack.channelID)
            }
        case .channelCreate, .channelUpdate:
            if let head = (try? JSON.parse(body)).flatMap(ChannelHead.init(ofUsed:)) { recount(head.channelID) }
        case .messageDelete, .messageDeleteBulk:
            let event = StreamEvent(kind: kind, body: body)
            if let id = event.json["channel_id"]?.snowflakeValue { recount(id, deleted: event.newestDeleted) }
        case .channelHistoryUpdate:
            if let id = StreamEvent(kind: kind, body: body).json["channel_id"]?.snowflakeValue { recount(id) }
        case .relationshipAdd, .relationshipRemove:
            if StreamEvent(kind: kind, body: body).changesBlock { recountUnreadDirects() }
        default: break
        }
        return body
    }

    /// Makes up for what a READY may lack, because Postgres was behind this actor.
    func correctReady(_ stored: [StoredReadState], hasMissedEvents: Bool) {
        for entry in stored where entry.guildID == nil {
            let id = entry.state.channelID
            // A message that is both in READY and after it is counted twice.
            if conversations.head(of: id)?.lastSequence ?? entry.head.seq != entry.head.seq
                || hasMissedEvents && entry.state.mentionCount > 0
            {
                recount(id)
            }
        }
    }

    func recountUnreadDirects() {
        for id in openDirects where isUnread(id) { recount(id) }
    }

    private func mark(in id: ChannelID) -> MessageID { state.readMarks[id]?.lastMessageID ?? MessageID(0) }

    private func isUnread(_ id: ChannelID) -> Bool {
        conversations.head(of: id)?.lastMessageID ?? MessageID(0) > mark(in: id)
    }

    private func recount(_ id: ChannelID, deleted: MessageID? = nil) {
        guard !user.isBot, openDirects.contains(id) else { return }
        let former = directRecounts.entries[id]?.deleted ?? MessageID(0)
        directRecounts.entries[id] = DirectRecounts.Entry(deleted: max(former, deleted ?? former))
        guard !exchange(&directRecounts.isRunning, with: true) else { return }
        scheduleRecounts(after: Self.recountDelay)
    }

    /// Asks until every answer holds, ever more slowly, and for as long as this actor has sessions. Unlike a sleeping task, the timer
    /// ends with its loop. The timers of a node's users end at common moments, so that their questions share a query.
    private func scheduleRecounts(after delay: Int) {
        let due = NIODeadline.now() + .milliseconds(Int64(delay))
        loop.executor.eventLoop.scheduleTask(deadline: due.next(multipleOf: .milliseconds(200))) { [weak self] in
            self?.assumeIsolated { user in
                if user.isCurrent, user.presence.sessionCount > 0 || user.loop.relays.hasSubscribers(user.publisher.key)
                {
                    Task { await user.runRecounts(after: delay) }
                } else {
                    user.directRecounts = DirectRecounts()
                }
            }
        }
    }

    private func runRecounts(after delay: Int) async {
        let questions = directRecounts.entries.keys.map {
            MentionQuestion(userID: userID, channelID: $0, readUpTo: mark(in: $0))
        }
        for question in questions { directRecounts.entries[question.channelID]?.isAsked = true }
        let answers = try? await services.mentionCounts.value(of: questions)
        guard isCurrent else { return }
        let owed = directRecounts.entries.count
        for (question, answer) in zip(questions, answers ?? []) { finishRecount(question.channelID, with: answer) }
        if directRecounts.entries.isEmpty {
            directRecounts = DirectRecounts()
        } else {
            scheduleRecounts(
                after: directRecounts.entries.count < owed ? Self.recountDelay : min(delay + Self.recountDelay, 2_000))
        }
    }

    /// An answer holds if Postgres had exactly the events that the sessions have.
    private func finishRecount(_ id: ChannelID, with answer: MentionCount?) {
        guard let entry = directRecounts.entries[id], entry.isAsked else { return }
        guard let answer, openDirects.contains(id) else {
            directRecounts.entries[id] = nil
            return
        }
        // The DM's owner may have died before it reported an own message.
        if answer.mark > mark(in: id), turns.isIdle { showSent(answer.mark, in: id) }
        guard answer.mark == mark(in: id),
            conversations.head(of: id)?.lastSequence ?? answer.head.seq == answer.head.seq
        else { return }
        directRecounts.entries[id] = nil
        if let tail = answer.deletedTail(including: entry.deleted), tail.upTo > answer.mark {
            emit(.channelUnread, body: StreamEvent.unread(tail, in: id, of: nil).body, audience: .users([userID]))
        }
        let count = state.isMessageRequest(id) ? 0 : answer.count
        emit(
            .mentionsUpdate, body: StreamEvent.mentions(count, after: answer.mark, in: id, of: nil).body,
            audience: .users([userID]))
    }
}
