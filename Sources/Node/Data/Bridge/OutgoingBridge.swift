import FluxAPI
import FluxCore
import FluxStore

/// From here to Discord, through one webhook. That has no nonce, so a message is noted as pending before it is sent.
final class OutgoingBridge {
    /// Each with the seq of its event.
    private typealias Changes = ArraySlice<(seq: SequenceNumber, change: BridgedChange)>

    private static let webhookName = "Flux bridge"
    /// A request that got no answer may still arrive for so long.
    private static let settleTime = Duration.seconds(10)
    /// A longer wait for a rate limit shows in the status.
    private static let usualWait = Duration.seconds(10)

    private let channel: ChannelBridge
    private var state: Bridges.BridgedChannel
    /// What is left of one page of the log.
    private var waiting: Changes = []
    private var pageEnd = SequenceNumber(0)
    /// Of the first change that waits.
    private var attempts = BridgeAttempts()
    /// How far the log behind that change has been tried while it fails.
    private var later: (changes: Changes, end: SequenceNumber, hasFailed: Bool)?

    init(_ state: Bridges.BridgedChannel, _ channel: ChannelBridge) { (self.state, self.channel) = (state, channel) }

    private var client: DiscordClient { channel.client }
    private var pairs: BridgedMessages { channel.pairs }

    func run() async throws { try await channel.run(step) }

    private func step() async throws -> Bool {
        guard state.pending != nil || channel.inbox.head > state.localSeq else { return false }
        channel.noteWaiting()
        try await settlePending()
        if waiting.isEmpty { (waiting, pageEnd) = try await changes(after: state.localSeq) }
        if let change = waiting.first?.change {
            if change.kind == .send { channel.noteWaiting(since: change.id.timestamp) }
            try await carryWithinRateLimits(change)
            if change.kind == .send { try await pairs.withdraw(aheadOf: change.id) }
            waiting.removeFirst()
            (attempts, later) = (BridgeAttempts(), nil)
        }
        if let next = waiting.first {
            state.localSeq = next.seq - 1
        } else {
            try await save { $0.localSeq = pageEnd }
        }
        return true
    }

    private func changes(after seq: SequenceNumber) async throws -> (
        Changes, SequenceNumber
    ) {
        let page = try await ChannelEvents(channel.database).after(
            seq, epoch: nil, in: state.id, guildID: channel.bridge.guild, limit: 100)
        let changes = page.events.flatMap { event in BridgedChange.all(of: event).map { (seq: event.seq, change: $0) } }
        return (changes[...], page.events.last?.seq ?? max(seq, page.head.seq))
    }

    /// A rate limit is waited out here, so that the text and the permissions are read again after it.
    private func carryWithinRateLimits(_ change: BridgedChange) async throws {
        while true {
            do { return try await carryOrSkip(change) } catch DiscordError.limited(let wait) {
                if wait > Self.usualWait { channel.noteError(BridgeFailure(DiscordError.limited(wait)).text) }
                try await Task.sleep(for: wait)
            }
        }
    }

    // MARK: Failures

    /// A write that has failed as in an outage.
    private struct FailedWrite: Error { let error: DiscordError }

    /// Throws only what may concern more than this change.
    private func carryOrSkip(_ change: BridgedChange) async throws {
        var refusal: DiscordError?
        while true {
            switch attempts.next {
            case .first(let withFiles):
                do { return try await carry(change, withFiles: withFiles) } catch let write as FailedWrite {
                    attempts.firstFailed(BridgeFailure(write.error).text, isRefusal: write.error.status != nil)
                    guard write.error.status != nil else { throw write.error }
                    refusal = write.error
                }
            case .laterMessage:
                attempts.triedLater(hasArrived: false)
                var hasArrived = false
                do { hasArrived = try await sendLaterMessage() } catch let write as FailedWrite { throw write.error }
                attempts.triedLater(hasArrived: hasArrived)
                if let refusal, !hasArrived { throw refusal }
            case .skip(let reason):
                // The last attempt may have arrived without an answer.
                if change.kind == .send, try await pairs.find(local: change.id) != nil { return }
                return skip(change, reason)
            }
        }
    }

    /// Carries the changes behind the first one until a message arrives, and returns whether one has. All may be repeated in their turn.
    /// The next call goes on behind one that fails, since that may be the same text again. If the first one arrives after all,
    /// those that went ahead are withdrawn, and sent again in their turn.
    private func sendLaterMessage() async throws -> Bool {
        var rest = later ?? (waiting.dropFirst(), pageEnd, false)
        defer { later = rest }
        while true {
            guard let change = rest.changes.popFirst()?.change else {
                let (page, end) = try await changes(after: rest.end)
                if end > rest.end {
                    (rest.changes, rest.end) = (page, end)
                } else if rest.hasFailed {
                    rest = (waiting.dropFirst(), pageEnd, false)
                } else {
                    return false
                }
                continue
            }
            if change.kind == .send, try await pairs.find(local: change.id) != nil { continue }
            do { try await carry(change, withFiles: true) } catch {
                rest.hasFailed = true
                throw error
            }
            if change.kind == .send, try await pairs.find(local: change.id) != nil { return true }
        }
    }

    private func carry(_ change: BridgedChange, withFiles: Bool) async throws {
        switch change.kind {
        case .send: try await send(change.id, withFiles: withFiles)
        case .edit: try await edit(change.id, withFiles: withFiles)
        case .delete: try await delete(change.id)
        }
    }

    private func skip(_ change: BridgedChange, _ reason: String) {
        channel.noteSkipped("\(change) did not reach Discord. \(reason)")
    }

    /// Runs the requests of one change, and skips it if a failure concerns only that.
    private func attempt(_ kind: BridgedChange.Kind, _ id: MessageID, _ requests: () async throws -> Void) async throws
    {
        do { try await requests() } catch let error as DiscordError {
            if case .limited = error { throw error }
            // It is gone there already.
            if kind != .send, error.code == APIError.unknownMessage.code { return }
            let failure = BridgeFailure(error, of: kind == .send ? .send : .other)
            switch failure.scope {
            case .message: skip(BridgedChange(kind: kind, id: id), failure.text)
            case .channel: throw FailedWrite(error: error)
            case .bridge: throw error
            case .webhook:
                try await save { $0.webhook = nil }
                throw error
            }
        }
    }

    /// Finds out whether the message that got no answer has arrived.
    private func settlePending() async throws {
        guard let pending = state.pending else { return }
        var remote = try await findUnpaired()
        if remote == nil {
            try await Task.sleep(for: Self.settleTime)
            remote = try await findUnpaired()
        }
        try await save(sent: remote.map { (pending, $0) }) { $0.pending = nil }
    }

    /// Only one message is on its way at a time, so an unknown one of the own webhook is that one. The stored cursor has not passed it.
    private func findUnpaired() async throws -> MessageID? {
        guard let webhook = state.webhook?.id else { return nil }
        var cursor = try await channel.bridge.store.remoteCursor(of: state.id)
        while true {
            let page = try await client.messages(in: state.id, after: cursor)
            guard let last = page.last?.id else { return nil }
            let own = page.filter { $0.json["webhook_id"]?.snowflakeValue == webhook }.map(\.id)
            let known = try await pairs.find(remote: own)
            if let found = own.first(where: { known[$0] == nil }) { return found }
            cursor = last
        }
    }

    // MARK: Writes

    private func send(_ id: MessageID, withFiles: Bool) async throws {
        guard try await pairs.find(local: id) == nil else { return }
        for early in try await pairs.withdrawn(local: id) {
            try await attempt(.delete, id) {
                _ = try await client.send(.DELETE, "\(webhookPath())/messages/\(early.remote)", patience: .nothing)
            }
        }
        guard var copy = try await channel.copy(of: id) else { return }
        let path = try await webhookPath()
        let wanted = copy.uploads.count
        var bytes: [[UInt8]] = []
        if withFiles { bytes = try await channel.readUploads(of: &copy) }
        var reason =
            withFiles
            ? "They are quarantined or missing here. Run flux doctor." : "Discord did not answer their upload."
        try await attempt(.send, id) {
            if !bytes.isEmpty {
                do { return try await post(copy, bytes, to: path) } catch let error as DiscordError
                    where error.status != nil && BridgeFailure(error, of: .send).scope != .webhook
                {
                    reason = BridgeFailure(error).text
                }
            }
            copy.uploads = []
            try await post(copy, [], to: path)
        }
        if copy.uploads.count < wanted, try await pairs.find(local: id) != nil {
            channel.noteSkipped("Files of message \(id) went to Discord as links. \(reason)")
        }
    }

    private func post(_ copy: BridgedCopy, _ bytes: [[UInt8]], to path: String) async throws {
        let id = copy.message.id
        try await save { $0.pending = id }
        let sent: JSON
        do {
            sent = try await client.send(
                .POST, "\(path)?wait=true", json: copy.body,
                files: zip(copy.uploads, bytes).map { (name: $0.name, bytes: $1) }, patience: .nothing)
        } catch let error as DiscordError {
            if case .unreachable = error { throw error }
            state.pending = nil
            throw error
        }
        // If the rest fails, the message stays pending, and is looked for.
        guard let remote = sent["id"]?.snowflakeValue else {
            throw DiscordError.unreachable("Its answer names no message.")
        }
        try await save(sent: (id, remote)) { $0.pending = nil }
    }

    private func edit(_ id: MessageID, withFiles: Bool) async throws {
        let pair = try await pairs.find(local: id)
        guard pair?.isOutgoing != false, var copy = try await channel.copy(of: id),
            copy.message.flags & MessageLimits.bridgedFlag == 0
        else { return }
        guard let pair else {
            // A bot's answer is empty until its first edit.
            if copy.message.interaction != .none, copy.message.editedAt == nil, !copy.message.pinned, id > state.start {
                try await send(id, withFiles: withFiles)
            }
            return
        }
        guard state.webhook != nil else { return }
        try await attempt(.edit, id) {
            let there = try await client.get("/channels/\(state.id)/messages/\(pair.remote)").elements("attachments")
            let kept = copy.keepUploads(among: there)
            // An administrator's removal of a file is no edit.
            guard copy.message.editedAt != nil || kept.count < there.count else { return }
            try await client.send(
                .PATCH, "\(webhookPath())/messages/\(pair.remote)",
                json: copy.edit.overlaid(with: ["attachments": .array(kept)]), patience: .nothing)
        }
    }

    /// The bot deletes, so that it also works for people's messages. What came by an import stays on Discord.
    private func delete(_ id: MessageID) async throws {
        // A withdrawn copy is still there if its webhook could not delete it.
        var copies = try await pairs.withdrawn(local: id)
        if let pair = try await pairs.find(local: id) { copies.append(pair) }
        for copy in copies {
            try await attempt(.delete, id) {
                _ = try await client.send(.DELETE, "/channels/\(state.id)/messages/\(copy.remote)")
            }
        }
    }

    /// A channel holds 15 webhooks, so one that an interrupted run has made is used again.
    private func webhookPath() async throws -> String {
        if state.webhook == nil {
            let path = "/channels/\(state.id)/webhooks"
            var found = try await client.get(path).arrayValue?.first {
                $0["name"] == .string(Self.webhookName) && $0["user"]?["id"]?.snowflakeValue == channel.bot
                    && $0["token"]?.stringValue != nil
            }
            if found == .none { found = try await client.send(.POST, path, json: ["name": .string(Self.webhookName)]) }
            guard let id = found?["id"]?.snowflakeValue, let token = found?["token"]?.stringValue else {
                throw DiscordError.unreachable("Its answer names no webhook.")
            }
            try await save { $0.webhook = (id, token) }
            channel.inbox.webhook = id
        }
        return state.webhook.map { "/webhooks/\($0.id)/\(PercentEncoding.encode($0.token))" } ?? ""
    }

    /// The state changes only if it is stored.
    private func save(
        sent: (local: MessageID, remote: MessageID)? = nil, _ change: (inout Bridges.BridgedChannel) -> Void
    ) async throws {
        var changed = state
        change(&changed)
        try await channel.bridge.store.saveOutgoing(changed, sent: sent)
        state = changed
    }
}
