import FluxCore
import FluxStore

/// Makes the stored form of one exported message, and stores its files.
final class MessageImport {
    /// Reactions with one emoji whose people the export does not name.
    private static let namelessLimit = 10_000
    private static let threadFlag = 1 << 5

    private let source: ExportedMessage
    private let survey: ExportedGuild
    private let pollQuestion: String?
    private let media: ImportedMedia
    /// Restores the mentions of channels and roles.
    private let names: ExportedText
    private var message: Message
    /// The files in embeds and components, by their address in the export.
    private var inner: [(address: String, file: Attachment)] = []
    /// To be run after the message is written.
    private(set) var statements: [Statement] = []

    init(
        _ source: ExportedMessage, in channel: ChannelID, of survey: ExportedGuild, media: ImportedMedia,
        names: ExportedText
    ) {
        self.source = source
        self.names = names
        self.survey = survey
        pollQuestion = survey.pollQuestions[source.id]
        self.media = media
        message = Message(
            id: source.id, channelID: channel, guildID: survey.layout.guild.id, authorID: source.authorID,
            kind: source.kind ?? .plain,
            editedAt: source.json.moment("timestampEdited"), seq: 0, epoch: 0)
    }

    /// The stored message in its new form; nil if this copy has nothing that it lacks.
    func refresh(_ stored: Message) async throws -> Message? {
        readReference()
        let text = source.own == .none ? text() : source.content
        let listed = fileEntries(of: source.json).count {
            $0["format"] != "Lottie" && has($0["url"] ?? $0["sourceUrl"])
        }
        let inside = source.json.elements("embeds").count {
            clip(of: $0) == .none && (has($0["image"]?["url"]) || has($0["thumbnail"]?["url"]))
        }
        switch MessageRefresh(stored: stored, text: text, editedAt: message.editedAt, files: (listed, inside)) {
        case .nothing: return nil
        case .everything: return try await run().message
        case .text:
            var changed = stored
            (changed.content, changed.mentions, changed.editedAt) = (text, mentions, message.editedAt)
            return changed
        }
    }

    private var mentions: [UserID] {
        var seen: Set<UserID> = []
        return source.json.elements("mentions").compactMap { $0["id"]?.snowflakeValue }.filter {
            seen.insert($0).inserted
        }
    }

    private func has(_ address: JSON?) -> Bool { media.source.has(address?.stringValue, from: source.file) }

    func run() async throws -> ImportedMessage {
        let json = source.json
        note(source.changes)
        readReference()
        message.mentions = mentions
        if let own = source.own { try await read(own) } else { message.content = text() }
        let (files, links) = try await files(of: json)
        message.content = ([message.content].filter { !$0.isEmpty } + links).joined(separator: "\n")
        message.embeds = try await embeds(of: json)
        let shown = FileAddress.files(inner.map(\.file), shownIn: message.embeds, message.components)
        message.attachments = files + inner.map(\.file).filter { shown.contains($0.id) }
        message.stickers = stickers(of: json)
        message.stickerIDs = message.stickers.map(\.id)
        if files.first?.recording == nil { message.flags &= ~MessageLimits.voiceFlag }
        if let forwarded = json["forwardedMessage"], !forwarded.isNull { try await read(forwarded: forwarded) }
        if survey.layout.channels[message.id]?.parentID == message.channelID { message.flags |= Self.threadFlag }
        if source.isOfWebhook { try await readWebhook() }
        if message.isEmpty, let pollQuestion { message.content = pollQuestion }
        if message.kind.isSentByPeople, message.isEmpty {
            note("empty message: an open poll, or the exporter's bot lacked the Message Content intent")
        }
        if let time = json.moment("timestamp"), abs(time.seconds - message.createdAt.seconds) > 60 {
            note("timestamp replaced: the id says \(message.createdAt.iso8601)")
        }
        let pinnedAt = json["isPinned"] == true ? source.own?.moment("pinnedAt") ?? message.createdAt : nil
        return ImportedMessage(message, reactions: reactions(), pinnedAt: pinnedAt)
    }

    private func note(_ text: String) { media.report.problem(media.place(of: source), text, isFinal: true) }

    private func note(_ changes: [FieldChange]) {
        media.report.changed("message", at: media.place(of: source), changes, isFinal: true)
    }

    private func text() -> String {
        // The exporter writes an English sentence in place of a notice's content.
        switch message.kind {
        case .threadCreated: return message.reference.flatMap { survey.layout.channels[$0.channelID] }?.name ?? ""
        case .channelNameChanged: return String(source.content.trimmingPrefix("Changed the channel name: "))
        case .channelFollowed: return source.content
        default: guard message.kind.isSentByPeople else { return "" }
        }
        var words = ExportedText()
        for person in source.json.elements("mentions") {
            guard let id = person["id"]?.snowflakeValue, let name = person.label("nickname") ?? person.label("name")
            else { continue }
            words.add("@\(name)", as: "<@\(id)>")
        }
        for json in source.json.elements("inlineEmojis") {
            // Without its picture an emoji reads better as a word.
            guard let emoji = Emoji(exported: json), emoji.id != nil, has(json["imageUrl"]) else { continue }
            words.add(":\(emoji.name):", as: "<\(emoji.animated ? "a" : ""):\(emoji.key)>")
        }
        return names.restore(words.restore(source.content))
    }

    private func readReference() {
        let json = source.json["reference"] ?? .null
        let channel = json["channelId"]?.snowflakeValue ?? message.channelID
        let namesOnlyChannel = message.kind == .channelFollowed || message.kind == .messageMoved
        let implied = message.kind == .threadCreated ? channel : namesOnlyChannel ? MessageID(0) : nil
        guard let target = json["messageId"]?.snowflakeValue ?? implied else {
            if message.kind == .reply { message.kind = .plain }
            return
        }
        message.reference = MessageReference(
            kind: json["type"] == "Forward" ? .forward : .reply, channelID: channel, messageID: target,
            guildID: json["guildId"]?.snowflakeValue)
    }

    private func readWebhook() async throws {
        let name = source.author.label("name", limit: 80) ?? "Webhook"
        let avatar = try await media.image(.init(source.author["avatarUrl"]?.stringValue, in: source.file), of: name)
        (message.webhookID, message.face) = (source.authorID, WebhookProfile(name: name, avatar: avatar))
    }

    private func read(_ own: JSON) async throws {
        message.content = source.content
        message.flags = (own["flags"]?.intValue ?? 0) & ExportFormat.messageFlags
        message.sources = own.elements("copiedFrom").prefix(Message.sourceLimit).compactMap(\.snowflakeValue)
        message.tts = own["tts"] == true
        message.mentionEveryone = own["mentionsEveryone"] == true
        message.mentionRoles = own.elements("mentionedRoles").prefix(GuildLayout.limits.roles).compactMap(
            \.snowflakeValue)
        message.components = .array(try await checked("components", own.elements("components"), \.components))
        if let poll = own["poll"] { read(poll: poll) }
        if own["hadLottie"] == true { note("sticker replaced by its name: Flux cannot play Lottie") }
    }

    /// A poll comes with its counts but without its voters, so it is closed.
    private func read(poll json: JSON) {
        do {
            let fitted = try Fitted<MessageDraft>(["poll": json], by: { try MessageDraft(json: $0) })
            note(fitted.changes)
            guard let poll = Poll(fitted.value.poll?.json(sentAt: .now())) else { return }
            let counted = json["results"]?.elements("answer_counts") ?? []
            // Discord does not promise that it numbers the answers from 1.
            let counts = (fitted.json["poll"]?.elements("answers") ?? []).enumerated().map { index, answer -> Int in
                let id = answer["answer_id"]?.intValue ?? index + 1
                return counted.first { $0["id"]?.intValue == id }?["count"]?.intValue ?? 0
            }
            message.poll = poll.closed(with: PollTally(counts: counts), at: json.moment("expiry") ?? .now())
        } catch {
            note("part skipped: \(error.fieldsAndReasons)")
        }
    }

    private func read(forwarded json: JSON) async throws {
        inner = []
        let (files, links) = try await files(of: json)
        let text = String((json["content"]?.stringValue ?? "").unicodeScalars.prefix(ExportedMessage.contentLimit))
        let listed = files.map { file in
            JSON.written { file.write(to: &$0, mediaBase: MediaBase(""), channelID: message.channelID) }
        }
        let snapshot: JSON = [
            "type": 0, "content": .string(([text] + links).joined(separator: "\n")),
            "embeds": try await embeds(of: json),
            "attachments": stored(.array(listed)),
            "timestamp": .string((json.moment("timestamp") ?? message.createdAt).iso8601),
            "edited_timestamp": json.moment("timestampEdited").map { .string($0.iso8601) } ?? .null,
            "flags": JSON(files.first?.recording == nil ? 0 : MessageLimits.voiceFlag),
            "mentions": [], "mention_roles": [], "components": [],
        ]
        let items = stickers(of: json).map(\.json)
        message.snapshots = [
            ["message": items.isEmpty ? snapshot : snapshot.overlaid(with: ["sticker_items": .array(items)])]
        ]
        message.flags |= MessageLimits.snapshotFlag
        let kept = files + inner.map(\.file)
        if !kept.isEmpty { statements.append(ImportRun.leaveToForwards(kept.map(\.id))) }
    }

    /// Only an export of Flux says which stickers are the guild's. Those of Discord become files.
    private func stickers(of json: JSON) -> [Sticker.Item] {
        guard source.own != .none else { return [] }
        return json.elements("stickers").prefix(MessageLimits.stickers).compactMap { entry in
            let format = ExportFormat.number(of: entry["format"], in: ExportFormat.stickerFormats)
            guard let id = entry["id"]?.snowflakeValue, let name = entry.label("name", limit: 30) else { return nil }
            return Sticker.Item(id: id, name: name, format: format.flatMap(Sticker.Format.init) ?? .png)
        }
    }

    /// The video of a GIF, if the export has it. An embed can play only a video on the web, so it becomes a file.
    private func clip(of embed: JSON) -> JSON? {
        guard embed.label("title") == nil || Self.isGIF(embed), let video = embed["video"], has(video["url"]) else {
            return .none
        }
        return video
    }

    private static func isGIF(_ embed: JSON) -> Bool { embed["flux"]?["type"] == "gifv" }

    private func fileEntries(of json: JSON) -> ArraySlice<JSON> {
        let stickers = source.own == .none ? json.elements("stickers") : []
        return (json.elements("attachments") + json.elements("embeds").compactMap(clip) + stickers).prefix(200)
    }

    /// A web address has a query after its name.
    private static func name(in address: String) -> String {
        FileName.clean(ExportFolder.isOnWeb(address) ? String(address.prefix { $0 != "?" }) : address)
    }

    private func namedFile(_ entry: JSON) -> NamedFile {
        let address = (entry["url"] ?? entry["sourceUrl"])?.stringValue ?? ""
        return NamedFile(
            address: address, name: entry["fileName"]?.stringValue.map(FileName.clean) ?? Self.name(in: address),
            description: (entry["description"] ?? entry["name"])?.stringValue, place: source.file,
            channel: message.channelID, size: min(max(0, entry["fileSizeBytes"]?.intValue ?? 0), ExportFolder.fileLimit)
        )
    }

    /// The files that `run` asks for first.
    var listedFiles: [NamedFile] { fileEntries(of: source.json).filter { $0["format"] != "Lottie" }.map(namedFile) }

    /// Stores attachments, GIFs and Discord's stickers. One that is missing leaves its address or its name for the text.
    private func files(of json: JSON) async throws -> (files: [Attachment], links: [String]) {
        var (files, links) = ([Attachment](), [String]())
        for entry in fileEntries(of: json) {
            // The client cannot play Lottie.
            if entry["format"] == "Lottie" {
                links.append(entry.label("name") ?? "")
                continue
            }
            let named = namedFile(entry)
            let (address, name) = (named.address, named.name)
            if var file = try await media.file(named, of: source) {
                file.recording = VoiceRecording(json: entry)
                file.readTitleAndFlags(of: entry)
                files.append(file)
            } else {
                links.append(
                    media.source.link(to: address).flatMap { $0.utf8.count <= MessageLimits.address ? $0 : nil }
                        ?? "[\(name)]")
            }
        }
        return (files, links)
    }

    private func embeds(of json: JSON) async throws -> JSON {
        var embeds: [JSON] = []
        for embed in json.elements("embeds").prefix(100) where clip(of: embed) == .none {
            if Self.isGIF(embed), embed["video"] != .none { note("GIF replaced by a still: its video cannot be had") }
            // The exporter folds the embeds of a gallery into one.
            let gallery = embed.elements("images").dropFirst().prefix(MessageLimits.embeds - 1).map {
                ["image": $0] as JSON
            }
            embeds += try await checked("embeds", [ExportFormat.importedEmbed(embed)] + gallery, \.embeds)
                .map { ExportFormat.restoringPreview($0, from: embed) }
        }
        if message.kind == .pollResult, let fields = embeds.first?["fields"] {
            return [["type": "poll_result", "fields": fields]]
        }
        if embeds.count > MessageLimits.embeds {
            note("embeds skipped: a message has at most \(MessageLimits.embeds)")
        }
        return .array(Array(embeds.prefix(MessageLimits.embeds)))
    }

    /// Checks embeds or components like those of a sender. During the check each file has its number for a name.
    private func checked(_ key: String, _ parts: [JSON], _ field: KeyPath<MessageEdit, JSON?>) async throws -> [JSON] {
        guard !parts.isEmpty else { return [] }
        let scheme = "attachment://"
        let numbered = try await JSON.array(parts).changingAddresses { address in
            (ExportFolder.isOnWeb(address) || address.hasPrefix("discord://")) && !has(.string(address))
                ? address : try await number(of: address).map { "\(scheme)\($0)" }
        }
        do {
            let flags = message.flags
            let fitted = try Fitted<MessageEdit>(
                [key: numbered], by: { try MessageEdit(json: $0, messageFlags: flags) })
            note(fitted.changes)
            let addressed = await (fitted.value[keyPath: field] ?? []).changingAddresses { address in
                Int(address.trimmingPrefix(scheme)).map { inner[$0].file.url(base: "", channelID: message.channelID) }
                    ?? address
            }
            return stored(addressed).arrayValue ?? []
        } catch {
            note("part skipped: \(error.fieldsAndReasons)")
            return []
        }
    }

    private func number(of address: String) async throws -> Int? {
        if let known = inner.firstIndex(where: { $0.address == address }) { return known }
        guard !address.isEmpty, inner.count < 200,
            let file = try await media.file(namedFile(["url": .string(address)]), of: source)
        else { return nil }
        inner.append((address, file))
        return inner.count - 1
    }

    private func stored(_ json: JSON) -> JSON {
        let channelID = message.channelID
        return FileAddress.resolve(json, among: [], of: channelID, mediaBase: MediaBase("")) {
            $0.file.channelID == channelID
        }
    }

    func reactions() -> [ReactionSet] {
        var sets: [ReactionSet] = []
        for json in source.json.elements("reactions") {
            guard let emoji = Emoji(exported: json["emoji"]) else {
                note("reaction skipped: emoji.name is not an emoji")
                continue
            }
            var users = Set(json.elements("users").compactMap { $0["id"]?.snowflakeValue })
            // Old exports have only the count. Small ids keep it, and belong to nobody.
            let count = min(json["count"]?.intValue ?? 0, Self.namelessLimit)
            if json["count"]?.intValue ?? 0 > max(count, users.count) { note("reaction's count cut to \(count)") }
            for number in 0..<max(0, count) where users.count < count { users.insert(UserID(UInt64(number + 1))) }
            if let same = sets.firstIndex(where: { $0.emoji.key == emoji.key }) {
                sets[same].userIDs = users.union(sets[same].userIDs).sorted()
            } else {
                sets.append(ReactionSet(emoji: emoji, userIDs: users.sorted()))
            }
        }
        return sets
    }
}
