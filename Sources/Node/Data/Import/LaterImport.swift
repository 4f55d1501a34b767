import FluxAPI
import FluxCore
import FluxStore

/// Gives a guild that is here already the parts that no import has brought before. What was changed or deleted here stays so.
struct LaterImport {
    let actors: any ImportActors
    let wasInterrupted: Bool
    /// Their messages on Discord are copies of those here.
    private(set) var bridgeWebhooks: Set<WebhookID> = []
    /// Those of the import that are here and take messages.
    private(set) var channels: Set<ChannelID> = []
    /// Channels and threads for which the guild has no room.
    private(set) var skippedChannels: [Channel] = []

    init(actors: any ImportActors, wasInterrupted: Bool) {
        (self.actors, self.wasInterrupted) = (actors, wasInterrupted)
    }

    /// - Parameter addsParts: false if only messages are wanted.
    mutating func prepare(_ job: GuildImport, addsParts: Bool) async throws {
        guard let here = try await GuildLoading(job.database).load(job.guildID) else { throw APIError.unknownGuild }
        let closed = try await Self.closedAtSource(job, here)
        if addsParts { try await addParts(job, to: here, without: closed) }
        bridgeWebhooks = try await job.run.known(.webhook)
        channels = try await job.run.existing(channels: Array(job.survey.layout.channels.keys)).own
            .subtracting(here.channels.filter { !$0.kind.holdsMessages }.map(\.id))
            .subtracting(closed)
        if addsParts { try await markStarters(job) }
    }

    /// Settings here stay, so a channel that has become private at the source must not go on filling an open one.
    /// - Returns: those channels and their threads.
    private static func closedAtSource(_ job: GuildImport, _ here: LoadedGuild) async throws -> Set<ChannelID> {
        let layout = job.survey.layout
        // Of single members, only those count who are kept out at the source and are here by a claim.
        func overwrites(of source: Channel) -> [Overwrite] {
            job.survey.sourceOverwrites[source.id] ?? source.overwrites
        }
        let named = layout.channels.values.flatMap(overwrites).filter {
            $0.kind == .member && $0.deny.contains(.viewChannel)
        }
        let members = Set(here.members.map(\.user.id))
        let claimants = try await ImportedAuthors(of: job.guildID, in: job.database).claimants(among: named.map(\.id))
            .filter { members.contains($0.value) }
        let compared = Set(claimants.values)
        let roles = layout.roles.values.filter { $0.isEveryone || layout.knowsPermissions(of: $0.id) }
        func isMorePrivate(_ sourceID: ChannelID, than channel: Channel) -> Bool {
            guard let source = layout.channels[sourceID], layout.knowsPermissions(of: sourceID) else { return false }
            return ChannelViewers(
                roles: roles, overwrites: overwrites(of: source), in: job.guildID, account: { claimants[$0] }
            )
            .isMorePrivate(
                than: ChannelViewers(
                    roles: here.roles, overwrites: channel.overwrites, in: job.guildID,
                    account: { compared.contains($0) ? $0 : nil }))
        }
        var closed: Set<ChannelID> = []
        for channel in here.channels where !channel.kind.isThread && channel.kind != .category {
            guard isMorePrivate(channel.id, than: channel) else { continue }
            closed.insert(channel.id)
            let text = "new messages skipped: it is private at the source; make it private here, and import again"
            job.report.problem("#\(channel.name)", text)
        }
        let threads = layout.channels.values.filter(\.kind.isThread)
        closed.formUnion(threads.filter { $0.parentID.map(closed.contains) == true }.map(\.id))
        // A thread that was moved here has the viewers of another channel.
        for (id, parentID, _) in try await Threads(job.database).places(of: threads.map(\.id), for: UserID(0)) {
            guard let thread = layout.channels[id], let sourceID = thread.parentID, sourceID != parentID,
                let parent = here.channels.first(where: { $0.id == parentID }), isMorePrivate(sourceID, than: parent)
            else { continue }
            closed.insert(id)
            job.report.problem(thread.name, "new messages skipped: its channel is more private at the source than here")
        }
        return closed
    }

    /// A message that is here already links to the thread that has begun at it since.
    private func markStarters(_ job: GuildImport) async throws {
        let threads = channels.compactMap { job.survey.layout.channels[$0] }.filter(\.kind.isThread)
        for case (let parent?, let threads) in Dictionary(grouping: threads, by: \.parentID)
        where channels.contains(parent) {
            guard let newest = try await HistoryAdditions(in: parent, job.database).markStarters(threads.map(\.id))
            else { continue }
            try await actors.announceHistory(upTo: newest, in: parent)
        }
    }

    private mutating func addParts(_ job: GuildImport, to here: LoadedGuild, without closed: Set<ChannelID>)
        async throws
    {
        let (layout, run, parts) = (job.survey.layout, job.run, job.parts)
        let existing = try await run.existing(channels: Array(layout.channels.keys))
        let present = existing.own.union(here.roles.map(\.id) + here.rules.map(\.id))
        let known = try await run.known(.part).union(present).union(existing.taken).union(closed)
        // An earlier export did not tell their permissions, and this source does.
        let waiting = try await ImportedGuild.find(job.guildID, in: job.database).map {
            $0.closedChannels + $0.blankRoles
        }
        let settled = Set(waiting ?? []).filter { layout.knowsPermissions(of: $0) }
        let claimed = try await ImportedAuthors(of: job.guildID, in: job.database)
            .claimed(matching: "", limit: Int(Int32.max))
        let claims = Dictionary(uniqueKeysWithValues: claimed.compactMap { one in one.claim.map { (one.user.id, $0) } })
        let claimants = claims.mapValues(\.user)
        var granted = claims.compactMapValues(\.granted)
        let members = Set(here.members.map(\.user.id))

        let missing = MissingPictures(of: job.guildID, in: job.database)
        let (failed, named) = (try await missing.all(), Set(parts.namedPictures.map { $0.place }))
        let newIcons = named.filter { $0.kind == .role && !known.contains($0.id) }
        let pictures = try await parts.pictures { failed.contains($0) || newIcons.contains($0) }

        var additions = GuildAdditions()
        additions.pictures = pictures.filter { failed.contains($0.key) }
        additions.roles = parts.roles(with: pictures).filter { !known.contains($0.id) || settled.contains($0.id) }
        additions.channels = layout.orderedChannels.filter { !known.contains($0.id) || settled.contains($0.id) }.map {
            source in
            var channel = source
            for (index, overwrite) in source.overwrites.enumerated() where overwrite.kind == .member {
                if let claimant = claimants[overwrite.id], members.contains(claimant),
                    !channel.overwrites.contains(where: { $0.id == claimant })
                {
                    channel.overwrites[index].id = claimant
                    granted[overwrite.id]?.overwrites[channel.id] = overwrite
                }
            }
            if channel.kind.isThread {
                channel.ownerID = channel.ownerID.map { claimants[$0] ?? $0 } ?? here.guild.ownerID
            }
            return channel
        }
        additions.emojis = try await parts.emojis(without: known, room: GuildLayout.limits.emojis - here.emojis.count)
        additions.stickers = try await parts.stickers(without: known, room: Sticker.limit - here.stickers.count)
        additions.rules = parts.rules(without: known, beside: here.rules)
        let banned = try await run.known(.ban)
        for var ban in job.survey.bans where !banned.contains(ban.userID) {
            additions.bans.append(ban)
            guard let claimant = claimants[ban.userID] else { continue }
            ban.userID = claimant
            additions.bans.append(ban)
        }
        let newRoles = Set(additions.roles.map(\.id)).subtracting(known)
        // A claim by hand proves nothing, and nobody has confirmed these roles.
        for (author, claim) in claims where claim.isProven {
            let gained = job.survey.people[author]?.author.roles.filter(newRoles.contains) ?? []
            if !gained.isEmpty { additions.memberRoles[claim.user, default: []] += gained }
            granted[author]?.roles += gained
        }

        // Listed before they exist, so that an interruption leaves none without its review, or beyond a claim's undo.
        let open = layout.unknownPermissions.subtracting(known)
        let gains = granted.compactMap { author, rights in
            claims[author].flatMap {
                $0.granted == rights ? nil : ImportedAuthors.setGranted(rights, to: $0.user, in: job.guildID)
            }
        }
        let review = run.review(adding: (Array(open), Array(layout.unknownRoles.subtracting(known))), removing: [])
        try await run.write(gains + [review, missing.expect(Array(newIcons))])
        var skipped: Set<Snowflake> = []
        for var piece in additions.pieces {
            skipped.formUnion(piece.restrict(without: skipped.intersection(newRoles), report: job.report))
            skipped.formUnion(
                try await actors.add(piece.json, to: job.guildID).elements("skipped").compactMap(\.snowflakeValue))
        }
        for id in skipped.sorted()
        where layout.channels[id]?.parentID.map({ known.contains($0) && !present.contains($0) }) != true {
            let name = layout.channels[id]?.name ?? layout.roles[id]?.name ?? "\(id)"
            let reason = "the guild has reached a limit for its kind, or its parent is missing"
            job.report.problem(name, "skipped: \(reason); make room here, and import again")
            if let channel = layout.channels[id] { skippedChannels.append(channel) }
        }
        let added = Set(additions.ids).subtracting(skipped)
        try await run.write([
            run.remember(Array(added.union(existing.own)), as: .part),
            run.review(adding: ([], []), removing: Array(settled)),
            run.remember(job.survey.bans.map(\.userID).filter { !skipped.contains($0) }, as: .ban),
            missing.settle(gone: job.survey.knowsPictures ? Array(failed.subtracting(named)) : []),
        ])
        job.counts.channels = additions.channels.count {
            $0.kind != .category && added.contains($0.id) && !known.contains($0.id)
        }
        job.counts.closed = open.intersection(added).count
    }
}

extension GuildAdditions {
    /// Keeps roles that found no room from opening a channel or an emoji to others. Returns the emoji that stay behind with them.
    fileprivate mutating func restrict(without absent: Set<RoleID>, report: MoveReport) -> [EmojiID] {
        guard !absent.isEmpty else { return [] }
        for (index, channel) in channels.enumerated() {
            guard let guild = channel.guildID else { continue }
            let fitted = FittedOverwrites(FittedOverwrites.json(of: channel.overwrites), in: guild, without: absent)
            channels[index].overwrites = fitted.kept
            fitted.report(channel: channel.name, to: report)
        }
        let lost = emojis.filter { !$0.roles.isEmpty && absent.isSuperset(of: $0.roles) }.map(\.id)
        emojis.removeAll { lost.contains($0.id) }
        return lost
    }

    /// Of all but the bans and @everyone, whose id an old guild's first channel has too.
    var ids: [Snowflake] {
        roles.filter { !$0.isEveryone }.map(\.id) + channels.map(\.id) + emojis.map(\.id) + stickers.map(\.id)
            + rules.map(\.id)
    }
}
