import FluxAPI
import FluxConfiguration
import FluxCore
import FluxStore

/// Writes one surveyed guild: `begin`, each channel's `history`, `flush` and `finish`.
///
/// A new guild's own rows come last, in one transaction. A guild that is here already gets its new parts first, from its actor.
///
/// A first import writes about 500 messages in each transaction (`MessageBatch`), and a later one 100
/// (`AdditionBatch`). A placeholder may belong to several guilds, which `placeholder_uses` lists. When its last row
/// goes, a trigger blanks it.
final class GuildImport {
    let survey: ExportedGuild
    let database: Database
    let media: ImportedMedia
    let now: Timestamp
    let run: ImportRun
    /// What this import has brought.
    var counts = (messages: 0, changed: 0, channels: 0, closed: 0)
    /// The messages that wait for `flush`.
    var batch = MessageBatch()
    /// The same of a later import.
    var additions = AdditionBatch()
    /// Whether some of its messages may be stored already.
    private(set) var hasEarlierMessages = false
    /// Of the channels that an interrupted first import has begun.
    private var writers: [ChannelID: HistoryWriter] = [:]
    private let owner: User
    private let actors: (any ImportActors)?
    private var later: LaterImport?
    private var names = ExportedText()

    /// - Parameter actors: nil while no node runs.
    init(
        _ survey: ExportedGuild, owner: User, database: Database, media: ImportedMedia, actors: (any ImportActors)?,
        now: Timestamp
    ) {
        (self.survey, self.owner, self.database) = (survey, owner, database)
        (self.media, self.actors, self.now) = (media, actors, now)
        run = ImportRun(of: survey.layout.guild.id, in: database)
        for channel in survey.layout.channels.values where channel.kind != .category && channel.post == nil {
            names.add("#\(channel.name)", as: "<#\(channel.id)>")
        }
        for role in survey.layout.roles.values where role.id != guildID {
            names.add("@\(role.name)", as: "<@&\(role.id)>")
        }
    }

    var report: MoveReport { media.report }
    var guildID: GuildID { survey.layout.guild.id }
    var isAdding: Bool { later != nil }
    var skippedChannels: [Channel] { later?.skippedChannels ?? [] }
    var parts: GuildParts { GuildParts(survey: survey, media: media, run: run, owner: owner.id) }
    var placeholders: Placeholders { Placeholders(survey: survey, media: media, database: database) }
    private var title: String { "\(survey.layout.guild.name) (\(guildID))" }

    /// - Parameter addsParts: false to add only messages to a guild that is here.
    func begin(addsParts: Bool = true) async throws {
        switch try await run.begin(channels: survey.layout.channels.keys.sorted(), fingerprint: survey.fingerprint) {
        case .fresh: break
        case .resumed:
            report.say("\(title): resuming the interrupted import")
            writers = try await StoredHistory(database).writers(of: survey.layout.channels.keys.sorted())
            hasEarlierMessages = true
        case .restarted: report.say("\(title): the interrupted import had different messages, so it starts over")
        case .adding(let wasInterrupted):
            guard let actors else {
                throw CommandFailure(
                    .noNode, "\(title) is here already, and only a running node can add to it; start the node")
            }
            try await placeholders.write()
            var later = LaterImport(actors: actors, wasInterrupted: wasInterrupted)
            try await later.prepare(self, addsParts: addsParts)
            (self.later, hasEarlierMessages) = (later, true)
            return
        case .taken:
            throw CommandFailure(
                .failure,
                """
                guild \(guildID) or one of its channels is on this server already. If it is deleted, its owner must \
                delete it permanently, and the running node needs a minute to remove it. A guild that did not come by an import cannot be added to
                """)
        }
        guard addsParts else { throw APIError.unknownGuild }
        try await reserveMembership()
        try await placeholders.write()
    }

    /// Nil for a channel that was deleted here, or holds no messages.
    /// - Parameter newest: the last message that is to come, as far as it is known.
    func history(of channel: ChannelID, upTo newest: MessageID) async throws -> (any HistoryImport)? {
        guard survey.layout.channels[channel]?.kind.holdsMessages == true else { return nil }
        guard let later else {
            return FirstHistory(of: channel, in: self, writer: writers[channel] ?? HistoryWriter(of: channel))
        }
        return later.channels.contains(channel)
            ? try await LaterHistory(of: channel, upTo: newest, in: self, later) : nil
    }

    func conversion(of source: ExportedMessage, in channel: ChannelID) -> MessageImport {
        MessageImport(source, in: channel, of: survey, media: media, names: names)
    }

    /// Writes the messages that wait.
    func flush(as checkpoint: MoveCheckpoint? = nil, progress: (Int) -> Void = { _ in }) async throws {
        if let later {
            try await exchange(&additions, with: AdditionBatch())
                .write(for: self, to: later.actors, as: checkpoint, progress: progress)
        } else {
            try await exchange(&batch, with: MessageBatch()).write(for: self, as: checkpoint, progress: progress)
        }
    }

    func finish() async throws {
        try await placeholders.write()
        var rows: [Statement] = []
        if later == nil {
            // The first reservation may have expired meanwhile.
            try await reserveMembership()
            rows = try await guildRows()
        }
        let channels = later.map { Array($0.channels) } ?? Array(survey.layout.channels.keys)
        rows += try await parts.foreignEmojis(in: channels, of: database)
        let pictures = try await run.webhookPictures(in: channels)
        rows += pictures.map { Statement.keepWebhookPicture($0.hash, in: $0.channel) }
        let authors = survey.authorIDs
        // In batches, because a copy of a large guild's people takes tens of megabytes.
        for start in stride(from: 0, to: authors.count, by: 2_000) {
            let batch = authors[start...].prefix(2_000).compactMap { survey.people[$0]?.author }
            rows.append(ImportedAuthors.put(batch, in: guildID, knowsMembers: survey.knowsMembers))
        }
        if survey.knowsMembers {
            rows.append(run.keepMembers(authors.filter { survey.people[$0]?.author.rights.isMember == true }))
        }
        if let client = survey.clientID, try await ImportedGuild.find(guildID, in: database)?.clientID == nil {
            rows.append(ImportedGuild.setClient(client, of: guildID))
        }
        if later == nil { rows += survey.plugins?.statements ?? [] }
        try await run.write(rows + [run.finish(isNew: later == nil, nobody: ExportFormat.deletedUser)])
        summarize(authors: authors.count)
    }

    private func summarize(authors: Int) {
        let (messages, channels) = (counted(counts.messages, "message"), counted(counts.channels, "channel"))
        if later == nil {
            report.say(
                "\(title): imported \(messages), \(channels) and \(counted(authors, "author")) for \(owner.username)")
            if let count = survey.plugins?.ids.count, count > 0 {
                report.say("It has data of \(counted(count, "plugin")). Turn plugins on in the guild's settings.")
            }
        } else {
            report.say("\(title): added \(messages) and \(channels), and updated \(counted(counts.changed, "message"))")
        }
        guard counts.closed > 0 else { return }
        let closed =
            counts.closed == 1 ? "1 channel, so it is" : "\(counts.closed) channels and categories, so they are"
        report.say(
            "The export has no permissions for \(closed) private. Open the guild in the browser to set them up.")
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

    private func guildRows() async throws -> [Statement] {
        let layout = survey.layout
        var guild = layout.guild
        guild.ownerID = owner.id
        guild.features.append(Guild.importedFeature)
        var bare = guild
        (bare.icon, bare.splash, bare.banner) = (nil, nil, nil)
        let pictures = try await parts.pictures { _ in true }
        guild.icon = pictures[GuildPicture(.icon, of: guildID)]
        guild.splash = pictures[GuildPicture(.splash, of: guildID)]
        guild.banner = pictures[GuildPicture(.banner, of: guildID)]
        var rows: [Statement] = [
            .insertGuild(bare), .updateGuild(guild),
            .insertMember(Member(userID: owner.id, guildID: guildID, roles: [], joinedAt: .now())),
        ]
        if layout.newMembers != NewMemberSettings() {
            rows.append(.putNewMemberSettings(layout.newMembers, of: guildID))
        }
        if survey.safety != GuildSafety() { rows.append(.putSafety(survey.safety, of: guildID)) }
        var all = GuildAdditions()
        all.roles = parts.roles(with: pictures)
        all.channels = layout.channels.values.sorted { $0.id < $1.id }
        all.emojis = try await parts.emojis(without: [], room: GuildLayout.limits.emojis)
        let roleIDs = Set(all.roles.map(\.id))
        for index in all.emojis.indices { all.emojis[index].roles.removeAll { !roleIDs.contains($0) } }
        all.stickers = try await parts.stickers(without: [], room: Sticker.limit)
        all.rules = parts.rules(without: [])
        rows += all.roles.map(Statement.insertRole)
        rows += all.channels.filter { !$0.kind.isThread }.map(Statement.insertChannel)
        var threads = all.channels.filter(\.kind.isThread)
        for index in threads.indices { threads[index].ownerID = threads[index].ownerID ?? owner.id }
        rows += Statement.importThreads(threads)
        for channel in all.channels {
            rows += channel.overwrites.map { .putOverwrite($0, channelID: channel.id, guildID: guildID) }
        }
        rows += Statement.importPosts(all.channels.filter { $0.post != nil })
        rows +=
            all.emojis.map(Statement.putEmoji) + all.stickers.map(Statement.putSticker)
            + all.rules.map(Statement.putRule)
        rows += parts.events(with: pictures).map(Statement.putEvent)
        let missing = MissingPictures(of: guildID, in: database)
        rows += [missing.expect(parts.namedPictures.map { $0.place }), missing.settle()]
        rows += survey.bans.filter { $0.userID != owner.id }.map { .insertBan($0, by: owner.id) }
        (counts.channels, counts.closed) = (
            all.channels.count { $0.kind != .category }, layout.unknownPermissions.count
        )
        return rows + [
            run.remember(all.ids, as: .part), run.remember(survey.bans.map(\.userID), as: .ban),
            run.review(adding: (Array(layout.unknownPermissions), Array(layout.unknownRoles)), removing: []),
        ]
    }
}
