import FluxAPI
import FluxCommands
import FluxCore
import FluxStore

/// From Discord to here. The channel's actor sends each message once, so everything here may be repeated.
extension ChannelBridge {
    /// The newest messages that are compared after events were missed.
    private static let comparedCount = 1_000

    /// Does a bounded part of the work, and leaves the rest in `work`.
    func receive() async throws {
        if work.hasNew { try await readPage() }
        guard !work.hasNew else { return }
        // Those above the cursor were deleted before the page was read, or are not visible yet.
        let seen = try await pairs.find(remote: Array(work.created))
        work.changed.formUnion(work.created.filter { seen[$0] == nil })
        work.created = []
        for id in work.changed.sorted().prefix(20) {
            try await synchronize(id)
            work.changed.remove(id)
        }
        if work.hasGap {
            try await compareRecent()
            work.hasGap = false
        }
    }

    /// A response can overtake the event of the change that made it private, so the overwrites are read again after it.
    private func messages(after cursor: MessageID) async throws -> [(id: MessageID, json: JSON)] {
        remote.overwrites = nil
        return try await client.messages(in: state.id, after: cursor)
    }

    private func readPage() async throws {
        let page = try await messages(after: state.remoteCursor)
        let known = try await pairs.find(remote: page.map(\.id))
        for (id, json) in page {
            if known[id] == nil { try await take(json, id: id) }
            work.created.remove(id)
        }
        if let last = page.last?.id { try await save { $0.remoteCursor = last } }
        work.hasNew = page.count >= 100
    }

    /// Only one message is on its way at a time, so an unknown one of the own webhook is that one.
    private func take(_ json: JSON, id: MessageID) async throws {
        guard let webhook = state.webhook?.id, json["webhook_id"]?.snowflakeValue == webhook else {
            return try await carry(json, replacing: nil)
        }
        guard let pending = state.pending else { return }
        try await save(sent: (pending, id)) { $0.pending = nil }
        sendsAt = .now
    }

    /// Makes one message here as it is there. One from before the bridge has the same id on both sides.
    private func synchronize(_ id: MessageID) async throws {
        let pair = try await pairs.find(remote: [id])[id]
        let json: JSON
        remote.overwrites = nil
        do { json = try await client.get("/channels/\(state.id)/messages/\(id)") } catch let error as DiscordError
            where error.code == APIError.unknownMessage.code
        {
            if pair != nil || id <= state.start { try await perform(.expunge(pair?.local ?? id, file: nil)) }
            return
        }
        guard pair != nil || id <= state.start else { return try await take(json, id: id) }
        if pair?.isOutgoing != true { try await update(pair?.local ?? id, from: json) }
    }

    private func update(_ id: MessageID, from json: JSON) async throws {
        guard let edited = json.moment("edited_timestamp"),
            let stored = try await Messages(database).find(id, in: state.id, guildID: bridge.guild),
            stored.editedAt.map({ $0 < edited }) ?? true
        else { return }
        try await carry(json, replacing: stored)
    }

    /// Discord does not repeat the edits and deletions of an outage. A missing message is asked for again before it is deleted.
    private func compareRecent() async throws {
        let recent = try await pairs.newest(Self.comparedCount)
        guard let first = recent.first?.remote, let last = recent.last?.remote else { return }
        var missing = Dictionary(uniqueKeysWithValues: recent.map { ($0.remote, $0) })
        var cursor = MessageID(first.rawValue - 1)
        while cursor < last, case let page = try await messages(after: cursor),
            let end = page.last?.id
        {
            for (id, json) in page {
                if let pair = missing.removeValue(forKey: id), !pair.isOutgoing {
                    try await update(pair.local, from: json)
                }
            }
            cursor = end
        }
        work.changed.formUnion(missing.keys)
    }

    private func carry(_ original: JSON, replacing stored: Message?) async throws {
        guard original["type"]?.intValue.flatMap(MessageKind.init)?.isSentByPeople == true else { return }
        if let author = original["author"]?["id"]?.snowflakeValue, try await authors.isBanned(author) { return }
        try await requireSameViewers()
        let source = DiscordMedia(downloads)
        let (media, survey) = (bridge.media(source), ExportedGuild(GuildLayout(id: bridge.guild, name: "")))
        let (json, files) = try await downloads.withFiles(Self.carried(of: original, keeping: stored), in: state.id)
        source.files = files
        guard let exported = survey.meet([json], in: "", report: media.report).first else { return }
        let people = try await Placeholders(survey: survey, media: media, database: database).write()
        if !people.isEmpty {
            try await database.run(ImportedAuthors.put(people, in: bridge.guild, knowsMembers: false))
        }
        let conversion = MessageImport(exported, in: state.id, of: survey, media: media, names: ExportedText())
        var message = try await conversion.run().message
        if let target = message.reference?.messageID, let pair = try await pairs.find(remote: [target])[target] {
            message.reference?.messageID = pair.local
        }
        let claimants = try await authors.claimants(among: [message.authorID] + message.mentions)
        let (author, mentioned) = (
            claimants[message.authorID].map { _ in message.authorID }, message.mentions.filter { claimants[$0] != nil }
        )
        message.replacePeople(claimants)
        if let stored {
            let names = original.elements("attachments").compactMap { $0["filename"]?.stringValue.map(FileName.clean) }
            let inside = stored.filesInside
            message.attachments += stored.attachments.filter { file in
                !inside.contains(file.id) && names.contains(where: file.isCopy)
            }
        }
        guard !message.isEmpty else { return }
        try await perform(.imports(stored == nil ? .send : .edit, stored?.id ?? message.id), body: message.stored)
        var statements = conversion.statements
        if let avatar = message.face?.avatar { statements.append(ImportRun.keepWebhookPicture(avatar, in: state.id)) }
        if !statements.isEmpty { try await database.transaction(statements) }
        if author != nil || !mentioned.isEmpty {
            try await pairs.noteClaims(in: exported.id, author: author, mentions: mentioned)
        }
    }

    /// Link previews are made here, nobody could vote in a poll, and an edit brings only the files that are new.
    private static func carried(of json: JSON, keeping stored: Message?) -> JSON {
        let question = json["poll"]?["question"]?.label("text", limit: 300).map { "📊 \($0)" }
        let files = json.elements("attachments").filter { file in
            let name = FileName.clean(file["filename"]?.stringValue ?? "")
            return stored?.hasExpiredFiles != true && stored?.attachments.contains { $0.isCopy(of: name) } != true
        }
        return json.overlaid(with: [
            "embeds": .array(json.elements("embeds").filter { $0["type"]?.stringValue ?? "rich" == "rich" }),
            "poll": nil,
            "content": .string(
                [json.label("content", limit: ExportedMessage.contentLimit), question].compactMap(\.self).joined(
                    separator: "\n")),
            "attachments": .array(files), "reactions": [], "tts": false,
        ])
    }
}

extension Attachment {
    fileprivate func isCopy(of name: String) -> Bool { filename == name || filename == "SPOILER_" + name }
}

extension Message {
    /// Puts other people in the place of its author and of those whom it mentions.
    mutating func replacePeople(_ others: [UserID: UserID]) {
        for id in mentions {
            guard let other = others[id] else { continue }
            content = content.replacing("<@\(id)>", with: "<@\(other)>").replacing("<@!\(id)>", with: "<@\(other)>")
        }
        (authorID, mentions) = (others[authorID] ?? authorID, mentions.map { others[$0] ?? $0 })
    }
}
