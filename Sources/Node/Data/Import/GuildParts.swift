import FluxCore
import FluxStore

/// Stores the pictures of a guild's roles, emoji, stickers and events, and returns those that can be had.
struct GuildParts {
    /// The most pictures of other guilds' emoji that one run fetches.
    private static let foreignEmojiLimit = 50_000
    /// Pictures that are fetched before they are stored.
    private static let batchSize = 100

    let survey: ExportedGuild
    let media: ImportedMedia
    let run: ImportRun
    let owner: UserID

    private var guildID: GuildID { survey.layout.guild.id }
    private var place: String { media.source.name(of: survey.layoutFile) }

    /// The pictures that the guild, its roles and its events have at the source.
    var namedPictures: [(place: GuildPicture, picture: ExportedGuild.Picture, owner: String)] {
        var named: [(place: GuildPicture, picture: ExportedGuild.Picture, owner: String)] = []
        func add(_ kind: GuildPicture.Kind, _ id: Snowflake?, _ address: String?, of owner: String) {
            guard let id, let picture = ExportedGuild.Picture(address, in: survey.layoutFile) else { return }
            named.append((GuildPicture(kind, of: id), picture, owner))
        }
        let guild = survey.layout.guild
        add(.icon, guild.id, guild.icon, of: guild.name)
        add(.splash, guild.id, guild.splash, of: guild.name)
        add(.banner, guild.id, guild.banner, of: guild.name)
        for role in survey.layout.roles.values.sorted(by: { $0.id < $1.id }) {
            add(.role, role.id, role.icon, of: role.name)
        }
        for event in survey.events {
            add(.event, event["id"]?.snowflakeValue, event["image"]?.stringValue, of: event.label("name") ?? "")
        }
        return named
    }

    /// Stores those of `namedPictures` that can be had, and returns their hashes.
    func pictures(where isWanted: (GuildPicture) -> Bool) async throws -> [GuildPicture: String] {
        let wanted = namedPictures.filter { isWanted($0.place) }
        var hashes: [GuildPicture: String] = [:]
        for start in stride(from: 0, to: wanted.count, by: Self.batchSize) {
            let batch = wanted[start...].prefix(Self.batchSize)
            try await media.source.prepare(batch.map { $0.picture.address })
            for one in batch { hashes[one.place] = try await media.image(one.picture, of: one.owner) }
        }
        return hashes
    }

    func roles(with pictures: [GuildPicture: String]) -> [Role] {
        survey.layout.roles.values.sorted { $0.id < $1.id }.map { source in
            var role = source
            role.icon = pictures[GuildPicture(.role, of: role.id)]
            return role
        }
    }

    /// An export of Discord does not say which emoji were the guild's own, so it gets the most used ones.
    func emojis(without known: Set<Snowflake>, room: Int) async throws -> [GuildEmoji] {
        let taken = try await run.existing(emojis: Array(survey.emojis.keys)).union(known)
        var emojis: [GuildEmoji] = []
        let wanted = survey.emojis.filter { !taken.contains($0.key) }
            .sorted { ($1.value.uses, $0.key) < ($0.value.uses, $1.key) }
        for (index, (id, entry)) in wanted.enumerated() {
            if index.isMultiple(of: Self.batchSize), emojis.count < room {
                try await media.source.prepare(
                    wanted[index...].prefix(Self.batchSize).compactMap { $0.value.picture?.address })
            }
            guard let picture = entry.picture else { continue }
            let name = entry.emoji.name
            if emojis.count >= room {
                let reason = "skipped: a guild has at most \(GuildLayout.limits.emojis)"
                media.report.problem(
                    media.source.name(of: picture.file), "emoji \(name) \(reason)", kind: "emoji \(reason)")
            } else if let isAnimated = try await media.emoji(picture, id: id, name: name) {
                var emoji = GuildEmoji(id: id, guildID: guildID, name: name, animated: isAnimated, creatorID: owner)
                emoji.roles = survey.emojiRoles[id]?.sorted() ?? []
                emojis.append(emoji)
            }
        }
        return emojis
    }

    /// Stores the pictures of other guilds' emoji that the stored messages show, and returns the rows that keep them.
    func foreignEmojis(in channels: [ChannelID], of database: Database) async throws -> [Statement] {
        guard let discord = survey.discord else { return [] }
        let (store, limit) = (ForeignEmojis(of: guildID, in: database), Self.foreignEmojiLimit)
        let used = try await store.missing(in: channels, limit: 2 * limit)
        let own = try await run.existing(emojis: used.compactMap(\.id)).union(survey.emojis.keys)
        let wanted = used.compactMap { emoji -> (id: EmojiID, name: String, address: String)? in
            guard let id = emoji.id, !own.contains(id) else { return nil }
            return (id, emoji.name, discord.picture("emojis/\(id)", isAnimated: emoji.animated))
        }
        if wanted.count > limit {
            media.report.problem(
                place, "only the \(limit) most used emoji of other guilds get pictures; move again for more")
        }
        var kept: [EmojiID] = []
        for start in stride(from: 0, to: min(limit, wanted.count), by: Self.batchSize) {
            media.report.progress("writing: \(start) of \(wanted.count) emoji of other guilds")
            let batch = wanted[start...].prefix(Self.batchSize)
            try await media.source.prepare(batch.map { $0.address })
            for (id, name, address) in batch {
                guard let picture = ExportedGuild.Picture(address, in: survey.layoutFile) else { continue }
                if try await media.emoji(picture, id: id, name: name) != nil { kept.append(id) }
            }
        }
        return kept.isEmpty ? [] : [store.keep(kept)]
    }

    func stickers(without known: Set<Snowflake>, room: Int) async throws -> [Sticker] {
        var taken = try await run.existing(emojis: survey.stickers.compactMap { $0["id"]?.snowflakeValue })
        taken.formUnion(known.union(survey.emojis.keys))
        let new = survey.stickers.filter { $0["id"]?.snowflakeValue.map(taken.contains) == false }
        try await media.source.prepare(new.prefix(Self.batchSize).compactMap { $0["sourceUrl"]?.stringValue })
        var stickers: [Sticker] = []
        for json in survey.stickers {
            guard let id = json["id"]?.snowflakeValue, taken.insert(id).inserted else { continue }
            guard stickers.count < room else {
                media.report.problem(place, "stickers left out: a guild has at most \(Sticker.limit)")
                break
            }
            if let sticker = try await media.sticker(json, id: id, in: survey.layoutFile, of: guildID, creator: owner) {
                stickers.append(sticker)
            }
        }
        return stickers
    }

    /// - Parameter present: the guild's rules, whose patterns count towards the limit of their cost.
    func rules(without known: Set<Snowflake>, beside present: [ModerationRule] = []) -> [ModerationRule] {
        var (rules, filters) = ([ModerationRule](), present.map(RuleFilter.init))
        for json in survey.rules {
            guard let id = json["id"]?.snowflakeValue, !known.contains(id) else { continue }
            // Each rule's changes are a kind of their own, so that the web client names every pattern.
            let subject = "AutoMod rule \(json.label("name") ?? "\(id)")"
            do throws(APIError) {
                let fitted = try Fitted<ModerationRule>(
                    json, fallbacks: ["actions": [["type": 1]]],
                    reading: { read(rule: id, &$0, beside: filters) })
                var (rule, changes) = (fitted.value, fitted.changes)
                let limit = ImportLimits.rules(of: rule.trigger)
                guard rules.count(where: { $0.trigger == rule.trigger }) < limit else {
                    media.report.problem(place, "\(subject) skipped: a guild has at most \(limit) of its kind")
                    continue
                }
                if changes.contains(FieldChange(path: ["actions"], text: FieldRepair.filledIn)) {
                    rule.isEnabled = false
                    changes.append(FieldChange(path: [], text: "it is switched off until you choose its actions"))
                }
                if json["trigger_metadata"]?["mention_raid_protection_enabled"] == true {
                    changes.append(FieldChange(path: [], text: "Flux has no protection against mention raids"))
                }
                media.report.changed(subject, at: place, changes)
                rules.append(rule)
                filters.append(RuleFilter(rule))
            } catch {
                media.report.problem(place, "\(subject) skipped: \(error.fieldsAndReasons)")
            }
        }
        return rules
    }

    /// Patterns above the limit of their cost would block long messages.
    private func read(rule id: Snowflake, _ reader: inout BodyReader, beside filters: [RuleFilter]) -> ModerationRule {
        let rule = ModerationRule(id: id, guildID: guildID, creatorID: owner, &reader)
        if reader.errors.isEmpty, RuleFilter.patternCost(of: filters, saving: rule) ?? 0 > RuleFilter.patternCostLimit,
            let position = RuleFilter(rule).costliestPattern
        {
            reader.errors.add(
                ["trigger_metadata", "regex_patterns", String(position)], code: "BASE_TYPE_INVALID",
                message: "The guild's patterns together would take too long.")
        }
        return rule
    }

    /// Nobody is interested in them yet, because the guild has no members. The node brings their status up to date.
    func events(with pictures: [GuildPicture: String]) -> [ScheduledEvent] {
        var (events, counts) = ([ScheduledEvent](), [Bool: Int]())
        for json in survey.events {
            func skip(_ reason: String) {
                media.report.problem(place, "event \(json.label("name") ?? "") skipped: \(reason)")
            }
            var event: ScheduledEvent
            do { event = try fit(event: json) } catch {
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
                event.image = pictures[GuildPicture(.event, of: event.id)]
                events.append(event)
            }
        }
        return events
    }

    private func fit(event json: JSON) throws(APIError) -> ScheduledEvent {
        let end = json.moment("scheduled_start_time")?.adding(seconds: 3_600).iso8601
        let fallbacks = JSON.present([
            "scheduled_end_time": end.map(JSON.string), "duration": JSON(3_600),
            "entity_metadata": JSON.object(JSONObject()),
        ])
        let fitted = try Fitted<ScheduledEvent>(
            json, fallbacks: fallbacks,
            by: { json in
                var event = try ScheduledEvent(stored: json, guildID: guildID)
                if survey.discord != nil { event.resume(at: .now()) }
                // A guild with an event that cannot be read back would not load.
                return try ScheduledEvent(stored: event.stored, guildID: guildID)
            })
        media.report.changed("event", fitted.value.name, at: place, fitted.changes)
        return fitted.value
    }
}
