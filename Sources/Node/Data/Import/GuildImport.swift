import FluxConfiguration
import FluxCore
import FluxStore

/// The second pass of an import: messages, then people, then the guild's own rows in one transaction.
///
/// A channel's newest stored message is its checkpoint, so an interrupted import goes on without doubling anything.
final class GuildImport {
    /// Messages and reactions that make a transaction full.
    private static let batchRows = 20_000

    private let survey: ExportedGuild
    private let owner: User
    private let database: Database
    private let media: ImportedMedia
    private let now: Timestamp
    private let writer: ImportRun
    private var names = ExportedText()
    private var readCount = 0

    init(_ survey: ExportedGuild, owner: User, database: Database, media: ImportedMedia, now: Timestamp) {
        self.survey = survey
        self.owner = owner
        self.database = database
        self.media = media
        self.now = now
        writer = ImportRun(of: survey.layout.guild.id, in: database)
        for channel in survey.layout.channels.values where channel.kind != .category && channel.post == nil {
            names.add("#\(channel.name)", as: "<#\(channel.id)>")
        }
        for role in survey.layout.roles.values where role.id != guildID {
            names.add("@\(role.name)", as: "<@&\(role.id)>")
        }
    }

    private var report: MoveReport { media.report }
    private var guildID: GuildID { survey.layout.guild.id }

    func run() async throws {
        let title = "\(survey.layout.guild.name) (\(guildID))"
        var channels = survey.layout.channels.values.sorted { $0.id < $1.id }
        switch try await writer.begin(channels: channels.map(\.id), fingerprint: survey.fingerprint) {
        case .fresh: break
        case .resumed: report.say("\(title): resuming the interrupted import")
        case .restarted: report.say("\(title): the interrupted import had different messages, so it starts over")
        case .finished: return report.say("\(title): already imported; nothing was changed")
        case .taken:
            throw CommandFailure(
                .failure,
                """
                guild \(guildID) or one of its channels is on this server already, and an import cannot add to it. To import \
                it again, delete it and give the running node a minute to remove its messages
                """)
        }
        try await reserveMembership()
        for index in channels.indices { try await writeMessages(of: &channels[index]) }
        let authors = try await writePeople()
        // The first reservation may have expired meanwhile.
        try await reserveMembership()
        try await writer.finish(
            guildRows() + channelRows(channels) + emojiRows() + stickerRows() + eventRows(), authors: authors)
        report.say(
            """
            \(title): imported \(channels.reduce(0) { $0 + $1.lastSeq }) messages, \(channels.count { $0.kind != .category }) \
            channels and \(authors.count) authors for \(owner.username)
            """)
        let closed = survey.layout.unknownPermissions.count
        if closed > 0 {
            report.say(
                """
                The export has no permissions for \(closed) channels and categories, so they are private. To open one, let \
                @everyone or a role view it in its settings.
                """)
        }
    }

    private func reserveMembership() async throws {
        let limit = Memberships.personLimit
        guard try await Memberships(database).reserve(guildID, for: owner.id, limit: limit) else {
            throw CommandFailure(
                .failure,
                "\(owner.username) is in \(limit) guilds, which is the limit. Leave one or choose another owner, and import again"
            )
        }
    }

    private func writeMessages(of channel: inout Channel) async throws {
        guard let stretches = survey.stretches[channel.id] else { return }
        let stored = try await message(.newest, in: channel.id)
        var past = HistoryWriter(of: channel.id, after: stored)
        let skipped = try await hasStarterInParent(channel) ? channel.id : MessageID(0)
        var merge = ChannelMerge(stretches, after: max(stored?.id ?? skipped, skipped), in: media.folder, now: now)
        while let (messages, read) = try merge.next() {
            var rest = messages[...]
            while !rest.isEmpty { try await writeBatch(from: &rest, in: channel.id, to: &past) }
            readCount += read
        }
        let newest = try await message(.newest, in: channel.id)
        let count = Int(newest?.seq ?? 0)
        (channel.lastMessageID, channel.lastSeq) = (newest?.id, SequenceNumber(count))
        guard var thread = channel.thread else { return }
        let first = try await message(.after(MessageID(0)), in: channel.id)
        let replies = thread.post != nil && first?.id == channel.id ? count - 1 : count
        (thread.messageCount, thread.totalSent) = (replies, replies)
        channel.thread = thread
        channel.ownerID = channel.ownerID ?? first?.authorID
    }

    /// A thread's file begins with a copy of its starter. The parent is older, so its messages are stored by now.
    private func hasStarterInParent(_ channel: Channel) async throws -> Bool {
        guard channel.kind.isThread, channel.post == nil, let parent = channel.parentID else { return false }
        return try await message(.around(channel.id), in: parent)?.id == channel.id
    }

    private func writeBatch(
        from rest: inout ArraySlice<ExportedMessage>, in channel: ChannelID, to past: inout HistoryWriter
    ) async throws {
        var (batch, statements, rows) = ([ImportedMessage](), [Statement](), 0)
        while rows < Self.batchRows, let source = rest.popFirst() {
            report.progress("writing: \(readCount) of \(survey.messageCount) messages")
            let conversion = MessageImport(source, in: channel, of: survey, media: media)
            let message = try await conversion.run(names: names)
            batch.append(message)
            statements += conversion.statements
            rows += message.reactions.reduce(1) { $0 + $1.userIDs.count }
        }
        try await writer.write(past.write(batch) + statements)
    }

    private func message(_ page: Messages.Page, in channel: ChannelID) async throws -> Message? {
        try await Messages(database).history(page, in: channel, guildID: guildID, limit: 1).first
    }

    /// Writes the missing placeholders, and returns all of the guild's.
    private func writePeople() async throws -> [ImportedAuthor] {
        let known = try await Users(database).batch(Array(survey.people.keys))
        var authors: [ImportedAuthor] = []
        for (id, person) in survey.people.sorted(by: { $0.key < $1.key }) {
            report.progress("writing: \(authors.count) of \(survey.people.count) authors")
            if let user = known[id], !user.isBot, !user.username.contains(ExportedGuild.placeholderSign) {
                report.say("\(person.author.name) is the account \(user.username) of this server, and needs no claim")
                continue
            }
            if id != ExportFormat.deletedUser { authors.append(person.author) }
            guard known[id] == nil else { continue }
            // Only the change to a picture takes its file up.
            var pictured = person.author.user
            pictured.avatar = try await media.image(person.avatar, of: person.author.name)
            try await writer.write([.insertUser(person.author.user), .updateUser(pictured)])
        }
        return authors
    }

    private func guildRows() async throws -> [Statement] {
        var guild = survey.layout.guild
        guild.ownerID = owner.id
        var bare = guild
        for picture in [\Guild.icon, \.splash, \.banner] {
            bare[keyPath: picture] = nil
            guild[keyPath: picture] = try await media.image(
                .init(guild[keyPath: picture], in: survey.layoutFile), of: guild.name)
        }
        var rows: [Statement] = [
            .insertGuild(bare), .updateGuild(guild),
            .insertMember(Member(userID: owner.id, guildID: guildID, roles: [], joinedAt: .now())),
        ]
        if survey.layout.newMembers != NewMemberSettings() {
            rows.append(.putNewMemberSettings(survey.layout.newMembers, of: guildID))
        }
        for var role in survey.layout.roles.values {
            role.icon = try await media.image(.init(role.icon, in: survey.layoutFile), of: role.name)
            rows.append(.insertRole(role))
        }
        return rows
    }

    private func channelRows(_ channels: [Channel]) async throws -> [Statement] {
        var rows: [Statement] = []
        for var channel in channels {
            if channel.kind.isThread { channel.ownerID = channel.ownerID ?? owner.id }
            rows.append(.insertChannel(channel))
            if channel.kind.isThread { rows.append(.putThread(channel)) }
            rows += channel.overwrites.map { .putOverwrite($0, channelID: channel.id, guildID: guildID) }
            for picture in survey.webhookPictures[channel.id] ?? [] {
                if let hash = try await media.image(picture, of: "a webhook") {
                    rows.append(ImportRun.keepWebhookPicture(hash, in: channel.id))
                }
            }
        }
        return rows + Statement.importPosts(channels.filter { $0.post != nil })
    }

    private func stickerRows() async throws -> [Statement] {
        var taken = try await writer.existing(emojis: survey.stickers.compactMap { $0["id"]?.snowflakeValue })
        taken.formUnion(survey.emojis.keys)
        var rows: [Statement] = []
        for json in survey.stickers {
            guard let id = json["id"]?.snowflakeValue, taken.insert(id).inserted else { continue }
            guard rows.count < Sticker.limit else {
                report.problem(
                    media.folder.name(of: survey.layoutFile), "stickers left out: a guild has at most \(rows.count)")
                break
            }
            let sticker = try await media.sticker(json, id: id, in: survey.layoutFile, of: guildID, creator: owner.id)
            if let sticker { rows.append(.putSticker(sticker)) }
        }
        return rows
    }

    /// Nobody is interested in them yet, because the guild has no members. The node brings their status up to date.
    private func eventRows() async throws -> [Statement] {
        var (rows, counts) = ([Statement](), [Bool: Int]())
        for json in survey.events {
            func skip(_ reason: String) {
                report.problem(
                    media.folder.name(of: survey.layoutFile), "event \(json.label("name") ?? "") skipped: \(reason)")
            }
            var event: ScheduledEvent
            do { event = try ScheduledEvent(stored: json, guildID: guildID) } catch {
                skip(error.fieldsAndReasons)
                continue
            }
            if let id = event.channelID, survey.layout.channels[id]?.kind != (event.kind == .stage ? .stage : .voice) {
                skip("its channel is missing")
            } else if counts[event.isFinished] == ScheduledEvent.limit {
                skip("a guild has at most \(ScheduledEvent.limit)")
            } else {
                counts[event.isFinished, default: 0] += 1
                event.stageID = nil
                event.image = try await media.image(.init(event.image, in: survey.layoutFile), of: event.name)
                rows.append(.putEvent(event))
            }
        }
        return rows
    }

    /// The export does not say which emoji were the guild's own, so it gets the most used ones.
    private func emojiRows() async throws -> [Statement] {
        let taken = try await writer.existing(emojis: Array(survey.emojis.keys))
        var rows: [Statement] = []
        for (id, entry) in survey.emojis.sorted(by: { ($1.value.uses, $0.key) < ($0.value.uses, $1.key) }) {
            guard !taken.contains(id), let picture = entry.picture else { continue }
            let name = entry.emoji.name
            if rows.count == GuildLayout.limits.emojis {
                report.problem(
                    media.folder.name(of: picture.file), "emoji \(name) skipped: a guild has at most \(rows.count)")
            } else if let isAnimated = try await media.emoji(picture, id: id, name: name) {
                var emoji = GuildEmoji(id: id, guildID: guildID, name: name, animated: isAnimated, creatorID: owner.id)
                emoji.roles = survey.emojiRoles[id]?.sorted() ?? []
                rows.append(.putEmoji(emoji))
            }
        }
        return rows
    }
}
