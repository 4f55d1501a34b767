import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// A channel's part in later imports, claims and the bridge (docs/internals/moving.md).
extension ChannelActor {
    func perform(_ operation: HistoryOperation, on id: MessageID, body: JSON) async throws -> CommandReply {
        try requireMessages()
        do {
            switch operation {
            case .announce: try await announceHistory(upTo: id)
            case .forget:
                state.yieldHistory(upTo: id)
                try await recordHistoryUpdate(upTo: id)
            case .send: try await sendBridged(bridged(body))
            case .edit: try await editBridged(id, to: bridged(body))
            }
        } catch is StoreError { throw APIError.notCommitted }
        return .nothing
    }

    /// The floor keeps later ids above `id`, and the log entry keeps the head's seq. So a message without a seq may then be the newest.
    private func announceHistory(upTo id: MessageID) async throws {
        guard !services.system.hasOwner(olderThan: ImportOperation.since) else { throw APIError.needsUpgrade }
        try await services.reserveIdentifiers(above: id)
        state.yieldHistory(upTo: id)
        try await loop.commit(
            .statements(HistoryAdditions.reserve(upTo: id, in: channelID)), slot: slot, epoch: state.epoch
        )
        .get()
        await refreshLastPin()
        try await recordHistoryUpdate(upTo: id)
        try await recountThread()
    }

    private func recordHistoryUpdate(upTo id: MessageID) async throws {
        try await record(
            .channelHistoryUpdate, about: nil, by: nil,
            makeBody: { self.body.historyUpdate(upTo: id, lastMessageID: self.state.lastMessageID, sequence: $0) },
            makeChange: { .logOnly($0, about: .messages([])) }, shown: { _ in })
    }

    /// Messages that come meanwhile are counted as always, so only the difference is added.
    private func recountThread() async throws {
        guard let thread = conversation.channel(channelID)?.thread, let last = state.lastMessageID else { return }
        await settle()
        let stored = try await HistoryAdditions(in: channelID, services.database).replyCount(upTo: last)
        let added = stored - thread.messageCount
        guard added > 0 else { return }
        home?.state?.threads.modify(channelID) {
            $0.thread?.messageCount += added
            $0.thread?.totalSent += added
        }
        guard let counted = conversation.channel(channelID) else { return }
        try await loop.commit(.statements([.setThreadCounts(counted)]), slot: slot, epoch: state.epoch).get()
    }

    /// One at a time and up to its commit, because Postgres tells whether it was sent. A trigger stores its two ids with it.
    private func sendBridged(_ source: Message) async throws {
        guard await crosspostTurns.enter() else { throw APIError.notCommitted }
        defer { crosspostTurns.leave() }
        guard try await BridgedMessages(in: channelID, services.database).find(remote: [source.id]).isEmpty else {
            return
        }
        let author = try await author(of: source)
        let mentions = try await services.users.users(source.mentions)
        let referenced = await referencedBody(of: source)
        try await showRelayed(
            by: author, mentions: source.mentions.compactMap { mentions[$0] }, referenced: referenced,
            key: NonceTable.Key(authorID: source.authorID, idempotencyKey: source.id.rawValue)
        ) { id in
            guard state.timeUntilRoomForNonce(at: services.clock.wallMilliseconds) == nil else {
                throw APIError.notCommitted
            }
            var message = source
            (message.id, message.epoch) = (id, state.epoch)
            return home?.blocks(source) == false ? message : nil
        }
    }

    private func editBridged(_ id: MessageID, to source: Message) async throws {
        guard home?.blocks(source) == false else { return }
        _ = try await withMessage(id) { channel, entry, _ in
            try await channel.change(entry, by: nil) {
                ($0.content, $0.embeds, $0.components) = (source.content, source.embeds, source.components)
                ($0.attachments, $0.mentions, $0.editedAt) = (source.attachments, source.mentions, source.editedAt)
            }
        }
    }

    private func bridged(_ body: JSON) throws -> Message {
        var message = try Message(stored: body, in: channelID, guildID: state.guildID)
        message.flags |= MessageLimits.bridgedFlag
        return message
    }
}
