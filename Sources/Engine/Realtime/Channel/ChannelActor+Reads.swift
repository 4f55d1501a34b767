import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

extension ChannelActor {
    func get(_ command: ChannelCommand) throws -> CommandReply {
        _ = try permissions(of: command.caller)
        guard var channel = conversation.channel(channelID) else { throw APIError.unknownChannel }
        if channel.kind.holdsMessages { channel.lastMessageID = state.lastMessageID }
        channel.lastSeq = state.lastSequence
        channel.epoch = state.epoch
        channel.lastPinAt = state.lastPinAt
        let others = channel.recipients.filter { $0 != command.caller.userID }
            .compactMap { conversation.participant($0)?.user }
        return .ok { writer in channel.write(to: &writer, recipients: others, reader: command.caller.userID) }
    }

    func typing(_ command: ChannelCommand) async throws -> CommandReply {
        try require(.sendMessages, of: command.caller)
        try requireMessages()
        try await requireAdmission(of: command.caller.userID)
        let payload = body.typing(
            command.caller.userID, atSeconds: Timestamp.now().seconds,
            member: conversation.participant(command.caller.userID)?.memberWithUser)
        conversation.publish(.typingStart, body: payload, in: channelID, nil)
        return .nothing
    }

    func history(
        _ page: ChannelOperation.Page, limit: Int, _ command: ChannelCommand
    ) async throws -> CommandReply {
        try requireHistory(of: command.caller)
        try await settleForReading()
        // While Postgres is away, the newest page still comes from memory.
        if services.database.connectedCount > 0, (try? await holdsLease()) == false { throw SlotLoss.notBegun }
        let acceptsIDs = command.body == MessageOutline.accepted
        let listing: Messages.Listing
        if case .newest = page, mayReadTail, let newest = state.tail.newest(limit) {
            listing = Messages.Listing(ids: newest.map(\.id), messages: newest)
        } else {
            do {
                listing = try await services.messages.listing(
                    Messages.Page(page), in: channelID, guildID: state.guildID, limit: limit,
                    bytes: acceptsIDs ? Messages.pageBytes : .max)
            } catch { throw APIError.notCommitted }
        }
        guard let messages = listing.messages, acceptsIDs ? try await services.renderer.fits(messages) : true else {
            return MessageOutline(listing.ids).reply
        }
        try checkMayStillRead(command.caller, storedUpTo: messages.lazy.map(\.epoch).max() ?? 0)
        let plain = Set(messages.map(\.id).filter { state.tail[$0] != nil && !state.tail.hasReactions($0) })
        let bodies = try await services.renderer.render(messages, for: command.caller.userID, withoutReactions: plain)
        return .ok { writer in
            writer.beginArray()
            for body in bodies { writer.raw(body) }
            writer.endArray()
        }
    }

    func message(_ id: MessageID, _ command: ChannelCommand) async throws -> CommandReply {
        try requireHistory(of: command.caller)
        let found = try await settledMessage(id)
        try checkMayStillRead(command.caller, storedUpTo: found.epoch)
        return CommandReply(status: 200, body: try await render(found, for: command.caller.userID))
    }

    /// A message as it stands once the changes that are in flight are final.
    func settledMessage(_ id: MessageID) async throws -> Message {
        try await settleForReading()
        let found: Message?
        if mayReadTail, let message = state.tail[id] {
            found = message
        } else {
            do { found = try await services.messages.find(id, in: channelID, guildID: state.guildID) } catch {
                throw APIError.notCommitted
            }
        }
        guard let found else { throw APIError.unknownMessage }
        return found
    }

    /// Returns the events after a seq (protocol 10.5).
    func events(
        after: SequenceNumber, limit: Int, epoch: Epoch?, _ command: ChannelCommand
    ) async throws -> CommandReply {
        try requireHistory(of: command.caller)
        let settled = state.lastSequence
        try await settleForReading(log: true)
        guard try await holdsLease() else { throw SlotLoss.notBegun }
        let read =
            if let epoch, let held = state.page(after: after, seenIn: epoch, limit: limit) {
                held
            } else {
                try await self.page(after: after, epoch: epoch, limit: limit, bytes: Messages.pageBytes)
            }
        let page = try await services.renderer.fitting(read, of: channelID)
        var isFull = page.isCut || page.events.count >= limit
        var bodies = try await render(page)
        var last = page.events.last
        // A client goes on from the last event that it was given, so a page of nothing but voids would hold it for ever.
        while bodies.isEmpty, let void = last {
            let next = try await services.renderer.fitting(
                self.page(after: void.seq, epoch: nil, limit: limit, bytes: Messages.pageBytes), of: channelID)
            isFull = next.isCut || next.events.count >= limit
            bodies = try await render(next)
            last = next.events.last
        }
        try checkMayStillRead(command.caller, storedUpTo: page.head.epoch)
        // Events that came during the read are not in the page. A client that was told their number would pass over them.
        let (lastSequence, currentEpoch) = (max(settled, page.head.seq, last?.seq ?? 0), state.epoch)
        return .ok { writer in
            writer.beginObject()
            writer.key("events")
            writer.beginArray()
            for event in bodies {
                writer.beginObject()
                writer.field("t", event.kind.name)
                writer.field("d", raw: event.body)
                writer.endObject()
            }
            writer.endArray()
            writer.field("last_seq", lastSequence)
            writer.field("epoch", currentEpoch)
            writer.field("truncated", page.isTruncated)
            writer.field("has_more", isFull && (last?.seq ?? 0) < lastSequence)
            if let point = page.rolledBackTo { writer.field("rolled_back_to", point) }
            writer.endObject()
        }
    }

    /// Whether no later owner exists. One that does may have published events which neither this one's memory nor Postgres holds yet,
    /// and the reader's session may have begun behind them (I6). Readers that come at once share this query.
    private func holdsLease() async throws(APIError) -> Bool {
        do { return try await services.leaseEpochs.value(of: slot) == state.epoch } catch { throw .notCommitted }
    }

    func page(
        after: SequenceNumber, epoch: Epoch?, limit: Int, bytes: Int = .max
    ) async throws(APIError) -> ChannelEventPage {
        do {
            return try await services.channelEvents.after(
                after, epoch: epoch, in: channelID, guildID: state.guildID, limit: limit, bytes: bytes)
        } catch { throw APIError.notCommitted }
    }

    func render(_ page: ChannelEventPage) async throws -> [(event: ChannelEvent, kind: EventKind, body: [UInt8])] {
        try await LoadedLog(page, of: channelID, guildID: state.guildID, services.renderer).events(in: conversation)
    }

    func render(_ message: Message, for viewer: UserID) async throws -> [UInt8] {
        let plain: Set<MessageID> =
            state.tail[message.id] != nil && !state.tail.hasReactions(message.id) ? [message.id] : []
        guard let body = try await services.renderer.render([message], for: viewer, withoutReactions: plain).first
        else {
            throw APIError.notCommitted
        }
        let held = (try? conversation.permissions(of: viewer, in: channelID)) ?? []
        return held.contains(.readMessageHistory) ? body : ReplyTarget.removed(from: body) ?? body
    }

    /// A read has waited for what it answers. The reader may have lost the channel meanwhile; and an owner that has lost the slot,
    /// as something shows that was stored since, cannot know of it (I7).
    private func checkMayStillRead(_ caller: Caller, storedUpTo epoch: Epoch) throws {
        guard !isOver, epoch <= state.epoch else { throw SlotLoss.notBegun }
        try requireHistory(of: caller)
    }

    func requireHistory(of caller: Caller) throws(APIError) {
        try require(.readMessageHistory, of: caller)
        try requireMessages()
    }
}

extension Messages.Page {
    init(_ page: ChannelOperation.Page) {
        switch page {
        case .newest: self = .newest
        case .before(let cursor): self = .before(cursor)
        case .after(let cursor): self = .after(cursor)
        case .around(let cursor): self = .around(cursor)
        }
    }
}
