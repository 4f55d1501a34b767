import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// A channel's part in later imports, claims and the bridge (docs/internals/moving.md).
extension ChannelActor {
    func perform(_ operation: HistoryOperation, on id: MessageID, body: JSON) async throws -> CommandReply {
        if !isDeleted { try requireMessages() }
        do {
            switch operation {
            case .announce: try await announceHistory(upTo: id)
            case .forget:
                state.yieldHistory(upTo: id)
                try await recordHistoryUpdate(upTo: id)
            case .send: try await sendBridged(bridged(body))
            case .edit:
                let files = body.elements("former_files").compactMap(\.snowflakeValue)
                try await editBridged(id, to: bridged(body), formerFiles: files)
            }
        } catch is StoreError { throw APIError.notCommitted }
        return .nothing
    }

    /// The floor keeps later ids above `id`, and the log entry keeps the head's seq. So a message without a seq may then be the newest.
    private func announceHistory(upTo id: MessageID) async throws {
        try await services.reserveIdentifiers(above: id)
        state.yieldHistory(upTo: id)
        try await loop.commit(
            .statements(HistoryAdditions.reserve(upTo: id, in: channelID)), slot: slot, epoch: state.epoch
        )
        .get()
        await refreshLastPin()
        try await recordHistoryUpdate(upTo: id)
        try await recountThread(countsAsSent: true)
    }

    func recordHistoryUpdate(upTo id: MessageID) async throws {
        try await record(
            .channelHistoryUpdate, about: nil, by: nil,
            makeBody: { self.body.historyUpdate(upTo: id, lastMessageID: self.state.lastMessageID, sequence: $0) },
            makeChange: { .logOnly($0, about: .messages([])) }, shown: { _ in })
    }

    /// Messages that come meanwhile are counted as always, so only the difference is added.
    func recountThread(countsAsSent: Bool) async throws {
        guard let thread = conversation.channel(channelID)?.thread, let last = state.lastMessageID else { return }
        await settle()
        let stored = try await HistoryAdditions(in: channelID, services.database).replyCount(upTo: last)
        let added = stored - thread.messageCount
        guard added > 0 else { return }
        home?.state?.threads.modify(channelID) {
            $0.thread?.messageCount += added
            if countsAsSent { $0.thread?.totalSent += added }
        }
        home?.rereadLastWriter(of: channelID)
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
            var message = screened(source)
            message?.id = id
            message?.epoch = state.epoch
            return message
        }
    }

    /// - Parameter formerFiles: those that the message had when the bridge read it. If one is gone, the edit may hold
    ///   it or a new copy of it. It then fails with `.notCommitted`, and the bridge makes it again.
    private func editBridged(_ id: MessageID, to source: Message, formerFiles: [AttachmentID]) async throws {
        guard let source = screened(source) else { return }
        try await withMessage(id) { channel, entry, message in
            guard Set(formerFiles).isSubset(of: message.attachments.map(\.id)) else { throw APIError.notCommitted }
            var changed = message
            (changed.content, changed.embeds, changed.components) = (source.content, source.embeds, source.components)
            (changed.attachments, changed.mentions) = (source.attachments, source.mentions)
            (changed.editedAt, changed.snapshots) = (source.editedAt, source.snapshots)
            // Either side may suppress the previews.
            changed.flags |= source.flags & MessageLimits.suppressEmbedsFlag
            if changed.flags & MessageLimits.suppressEmbedsFlag != 0 { changed = changed.withoutPreviews }
            guard changed != message else { return }
            try await channel.store(changed, over: message, in: entry, by: nil)
            channel.services.settings.previews?.note(changed, in: channel.conversation)
        }
    }

    /// Nil if AutoMod, a ban or a timeout keeps it out. A preview that AutoMod blocks is only left out.
    private func screened(_ message: Message) -> Message? {
        if home?.blocks(message) == false { return message }
        return message.hasPreviews && home?.blocks(message.withoutPreviews) == false ? message.withoutPreviews : nil
    }

    private func bridged(_ body: JSON) throws -> Message {
        var message = try Message(stored: body, in: channelID, guildID: state.guildID)
        message.flags |= MessageLimits.bridgedFlag
        return message
    }
}
