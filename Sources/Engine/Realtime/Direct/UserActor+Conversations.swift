import FluxCluster
import FluxCore
import FluxStore

import struct NIOCore.TimeAmount

/// How the user's conversations are followed, and what is done when something of them is missing.
extension UserActor {
    /// How long a conversation that could not be asked is left alone.
    private static var backoff: TimeAmount { .seconds(1) }
    /// How soon after a change of owners conversations are compared with what is stored. What a former owner of one had in flight
    /// has come to its end by then, or never will; of what a living one has, it tells the user's new owner.
    private static var comparisonDelay: TimeAmount { .seconds(2) }

    /// Carries out what an event or an answer comes to.
    func perform(_ steps: [ConversationLogs.Step]) {
        for step in steps {
            switch step {
            case .show(let event, let digest): show(event, digest: digest)
            case .retract(let messageID, let channelID, let digest):
                emit(
                    .messageDelete, body: StreamEvent.retraction(of: messageID, in: channelID),
                    intents: EventKind.messageDelete.directIntent ?? [],
                    shown: digest.map { .marked(.version(stateDigest() &+ $0)) } ?? .part)
            case .passOver: passOver()
            case .ask(let question): ask(question)
            case .breakOff: emit(.sessionsReplace, body: [], audience: .nobody, control: .broken)
            }
        }
    }

    /// An event of a DM. The first message of one that is not open opens it (protocol 7.9).
    private func show(_ event: DirectEvent, digest: UInt64?) {
        // It would be on the list again.
        if event.kind == .channelUpdate, !openDirects.contains(event.channelID) { return }
        if event.kind == .messageCreate { openIfClosed(event.channelID, body: event.opening, shown: .part) }
        let body = event.kind == .channelUpdate ? state.markingRequest(event.body, of: event.channelID) : event.body
        let mark = event.mark(version: digest.map { stateDigest() &+ $0 })
        emit(event.kind, body: body, intents: event.kind.directIntent ?? [], shown: .marked(mark))
    }

    /// Puts a DM on the user's list. - Parameter body: the `d` of its CHANNEL_CREATE.
    func openIfClosed(_ channelID: ChannelID, body: [UInt8], shown: Shown) {
        let needsStoring = directActivity.needsStoring(channelID, atMilliseconds: services.clock.milliseconds)
        let wasOmitted = directActivity.takeOmitted(channelID)
        // Asked first: to insert what is there would have the digest computed anew, for every message.
        if openDirects.contains(channelID) {
            if needsStoring { commitOpening(.touchDirectMessage(channelID, userID: userID)) }
            guard wasOmitted else { return }
        } else {
            openDirects.insert(channelID)
            commitOpening(.openDirectMessage(channelID, userID: userID))
        }
        emit(.channelCreate, body: opening(body, of: channelID), shown: shown)
    }

    /// A DM's CHANNEL_CREATE. Its owner may have encoded the body before messages or a new name that found the DM closed.
    func opening(_ body: [UInt8], of channelID: ChannelID) -> [UInt8] {
        guard var json = try? JSON.parse(body) else { return body }
        let recipients = json.elements("recipients").map { shown -> JSON in
            guard let user = shown["id"]?.snowflakeValue.flatMap(services.users.cached) else { return shown }
            return JSON.written { user.write(to: &$0) }
        }
        json = json.overlaid(with: ["recipients": .array(recipients)])
        if let head = conversations.head(of: channelID), let last = head.lastMessageID,
            Int(head.lastSequence) > json["last_seq"]?.intValue ?? 0
        {
            json = json.overlaid(with: [
                "last_message_id": JSON(last), "last_seq": JSON(Int(head.lastSequence)), "epoch": JSON(Int(head.epoch)),
            ])
        }
        return state.markingRequest(json.encoded(), of: channelID)
    }

    private func ask(_ question: DirectLogRequest) {
        let channelID = question.head.channelID
        services.system.invoke(
            ChannelCalls.missed, on: ChannelLocation(guildID: nil).address(of: channelID), question,
            replyOn: loop.index
        ) { [weak self] result in
            self?.assumeIsolated { $0.answered(result, by: channelID) }
        }
    }

    private func answered(_ result: Result<DirectCorrection, CallError>, by channelID: ChannelID) {
        let now = services.clock.milliseconds
        switch result {
        case .success(let correction):
            perform(conversations.answered(correction, reign: reign(over: channelID), at: now))
        case .failure(.refused(let failure as APIError)) where failure.status == 404:
            perform(conversations.unanswered(channelID, isGone: true, at: now))
        case .failure:
            loop.executor.eventLoop.scheduleTask(in: Self.backoff) { [weak self] in
                self?.assumeIsolated { user in
                    user.perform(user.conversations.unanswered(channelID, isGone: false, at: now))
                }
            }
        }
    }

    /// A conversation's owner says where its log stands. One that is not on the user's list may have to be put there by what was missed.
    func heard(_ head: ChannelHead) {
        let isFollowed = loop.relays.hasSubscribers(publisher.key) || !openDirects.contains(head.channelID)
        perform(
            conversations.heard(
                DirectHead(lastSequence: head.sequence, epoch: head.epoch), of: head.channelID,
                isFollowed: isFollowed))
    }

    /// The epoch at which a conversation is owned now, as far as is known here.
    func reign(over channelID: ChannelID) -> Epoch { services.system.assignment(of: Slot(of: channelID)).epoch }

    // MARK: Comparing

    /// These slots have other owners.
    func slotsMoved(_ slots: Set<Slot>) {
        let hasMoved = { @Sendable (id: UserID) in slots.contains(Slot(of: id)) }
        // Receipts come from the readers' owners. The recipients of a DM that was opened since the activation may be unknown.
        let mayLackReceipts =
            !user.isBot && openDirects.contains { directs[$0]?.recipients.contains(where: hasMoved) ?? true }
        if mayLackReceipts || conversations.touches(slots) { compareSoon() }
        guard friends.isLearned || presence.sessionCount > 0 else { return }
        // An owner that has died together with a friend's sessions reports nothing.
        askFriends(state.friendIDs.filter(hasMoved), after: services.limits.offlineDelay)
    }

    /// Compares the conversations and their receipts with what is stored, soon: an owner may have died with something that it had committed and
    /// told nobody, or had told and not committed (I5, I6).
    func compareSoon() {
        guard comparison == nil else { return }
        comparison = loop.executor.eventLoop.scheduleTask(in: Self.comparisonDelay) { [weak self] in
            self?.assumeIsolated { user in
                user.comparison = nil
                Task { await user.compare() }
            }
        }
    }

    private func compare() async {
        isComparisonDeferred = !loop.relays.hasSubscribers(publisher.key)
        guard !isComparisonDeferred else { return }
        do {
            for direct in try await services.conversationLists.value(of: userID) ?? [] {
                perform(conversations.compared(DirectHead(direct.channel), of: direct.channel.id))
            }
            guard !user.isBot, !openDirects.isEmpty else { return }
            // A count, or the report of an own message, may have been lost with an owner.
            recountUnreadDirects()
            for receipt in try await services.recentReceipts.value(of: userID) ?? []
            where receipt.seq > shownReceipts[receipt.channelID]?[receipt.userID] ?? 0
                && openDirects.contains(receipt.channelID)
            {
                receive(receipt)
            }
        } catch { compareSoon() }
    }
}
