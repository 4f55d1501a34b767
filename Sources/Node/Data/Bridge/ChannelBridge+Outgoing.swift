import FluxAPI
import FluxCore
import FluxStore

/// From here to Discord, through one webhook. That has no nonce, so a message is noted as pending before it is sent.
extension ChannelBridge {
    private static let webhookName = "Flux bridge"

    /// Carries the next event of the log. Throws `.limited` instead of waiting, so that the other direction goes on.
    func sendNext() async throws {
        if events.isEmpty {
            let page = try await ChannelEvents(database).after(
                state.localSeq, epoch: nil, in: state.id, guildID: bridge.guild, limit: 100)
            guard !page.events.isEmpty else { return try await save { $0.localSeq = max($0.localSeq, page.head.seq) } }
            events = page.events[...]
        }
        guard let event = events.first else { return }
        switch event.body {
        case .created(let message) where message.kind.isSentByPeople && message.flags & MessageLimits.bridgedFlag == 0:
            try await send(message.id)
        case .logged(.messageUpdate, let id?, _): try await edit(id)
        case .logged(.messageDelete, let id?, _): try await delete(id)
        case .logged(.messageDeleteBulk, _, let payload):
            // Retention is this server's, and deletes nothing on Discord.
            guard let body = try? JSON.parse(payload), body["expired"] != true else { break }
            for id in body.elements("ids").compactMap(\.snowflakeValue) { try await delete(id) }
        default: break
        }
        events.removeFirst()
        state.localSeq = event.seq
        if events.isEmpty { try await save { _ in } }
    }

    private func send(_ id: MessageID) async throws {
        guard try await pairs.find(local: id) == nil, let copy = try await copy(of: id) else { return }
        let path = try await webhookPath()
        var files: [(name: String, bytes: [UInt8])] = []
        for file in copy.uploads {
            if let bytes = try await bytes(of: file, in: copy.message.fileChannelID) {
                files.append((file.filename, bytes))
            }
        }
        try await save { $0.pending = id }
        let sent: JSON
        do {
            sent = try await client.send(
                .POST, "\(path)?wait=true", json: copy.body(uploaded: files.map(\.name)), files: files,
                patience: .nothing)
        } catch let error as DiscordError {
            if case .unreachable = error { sendsAt = .now + Self.settleTime } else { state.pending = nil }
            guard error.status != nil else { throw error }
            guard error.status != 400, error.status != 413 else {
                lastRefusal = "A message did not reach Discord. \(error)"
                return
            }
            // Somebody has deleted the webhook there.
            guard error.code == APIError.unknownWebhook.code else { throw error }
            try await save { $0.webhook = nil }
            throw DiscordError.limited(.seconds(1))
        }
        // If the rest fails, the message stays pending, and the next read finds it.
        guard let remote = sent["id"]?.snowflakeValue else {
            throw DiscordError.unreachable("Its answer names no message.")
        }
        try await save(sent: (id, remote)) { $0.pending = nil }
    }

    private func edit(_ id: MessageID) async throws {
        guard let copy = try await copy(of: id), copy.message.flags & MessageLimits.bridgedFlag == 0 else { return }
        guard let pair = try await pairs.find(local: id) else {
            // A bot's answer is empty until its first edit.
            if copy.message.interaction != .none, copy.message.editedAt == nil, !copy.message.pinned, id > state.start {
                try await send(id)
            }
            return
        }
        guard pair.isOutgoing, state.webhook != nil else { return }
        do {
            // An administrator's removal of a file is no edit.
            let there = try await client.get("/channels/\(state.id)/messages/\(pair.remote)").elements("attachments")
            let kept = copy.remaining(of: there)
            guard copy.message.editedAt != nil || kept.count < there.count else { return }
            try await client.send(
                .PATCH, "\(webhookPath())/messages/\(pair.remote)",
                json: copy.edit.overlaid(with: ["attachments": .array(kept)]), patience: .nothing)
        } catch let error as DiscordError where error.status == 404 || error.status == 400 {}
    }

    /// The bot deletes, so that it also works for people's messages. What came by an import stays on Discord.
    private func delete(_ id: MessageID) async throws {
        guard let pair = try await pairs.find(local: id) else { return }
        do { try await client.send(.DELETE, "/channels/\(state.id)/messages/\(pair.remote)") } catch let error
            as DiscordError
            where error.status == 404
        {}
    }

    /// The message as it stands now; nil if it is deleted or has nothing to show.
    private func copy(of id: MessageID) async throws -> BridgedCopy? {
        let messages = Messages(database)
        guard let message = try await messages.find(id, in: state.id, guildID: bridge.guild), !message.isEmpty else {
            return nil
        }
        try await requireSameViewers()
        var copy = BridgedCopy(message, origin: bridge.runner.publicOrigin)
        var named = [message.authorID] + ScannedMentions(scanning: message.content).users.prefix(100)
        var target: Message?
        if message.kind == .reply, let id = message.reference?.messageID {
            target = try await messages.find(id, in: state.id, guildID: bridge.guild)
            named += target.map { [$0.authorID] } ?? []
        }
        let users = try await Users(database).batch(named)
        for (author, claimant) in try await authors.claimants(among: named) { copy.discordIDs[claimant] = author }
        for user in users.values {
            if user.isPlaceholder { copy.discordIDs[user.id] = user.id }
            copy.names[user.id] = user.globalName ?? user.username
        }
        copy.author = message.face?.user(message.authorID) ?? users[message.authorID]
        let member = try? await bridge.runner.services.access(of: message.authorID, in: bridge.guild).member
        if let nick = member?["nick"]?.stringValue { copy.author?.globalName = nick }
        if let target {
            let remote = try await pairs.find(local: target.id)?.remote ?? target.id
            let name = target.face?.name ?? copy.names[target.authorID] ?? "…"
            copy.reply = (name, client.addresses.link(to: remote, in: state.id, of: bridge.guild))
        }
        return copy
    }

    private func bytes(of file: Attachment, in channel: ChannelID) async throws -> [UInt8]? {
        guard let key = ObjectKey.ofAttachment(file.id, named: file.filename, in: channel),
            let object = try await bridge.runner.storage.open(key, range: nil)
        else { return nil }
        var bytes: [UInt8] = []
        while let piece = try await object.reader.next() { bytes += piece.readableBytesView }
        return bytes
    }

    /// A channel holds 15 webhooks, so one that an interrupted run has made is used again.
    private func webhookPath() async throws -> String {
        if state.webhook == nil {
            let path = "/channels/\(state.id)/webhooks"
            var found = try await client.get(path).arrayValue?.first {
                $0["name"] == .string(Self.webhookName) && $0["user"]?["id"]?.snowflakeValue == bot
                    && $0["token"]?.stringValue != nil
            }
            if found == .none { found = try await client.send(.POST, path, json: ["name": .string(Self.webhookName)]) }
            guard let id = found?["id"]?.snowflakeValue, let token = found?["token"]?.stringValue else {
                throw DiscordError.unreachable("Its answer names no webhook.")
            }
            try await save { $0.webhook = (id, token) }
            inbox.webhook = id
        }
        return state.webhook.map { "/webhooks/\($0.id)/\(PercentEncoding.encode($0.token))" } ?? ""
    }
}
