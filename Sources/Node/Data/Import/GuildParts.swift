import FluxCore
import FluxStore

/// Stores the pictures of a guild's roles, emoji, stickers and events, and returns those that can be had.
struct GuildParts {
    let survey: ExportedGuild
    let media: ImportedMedia
    let run: ImportRun
    let owner: UserID

    private var guildID: GuildID { survey.layout.guild.id }
    private var place: String { media.source.name(of: survey.layoutFile) }

    func picture(_ address: String?, of name: String) async throws -> String? {
        try await media.image(.init(address, in: survey.layoutFile), of: name)
    }

    func roles(where isWanted: (RoleID) -> Bool) async throws -> [Role] {
        var roles: [Role] = []
        for var role in survey.layout.roles.values.sorted(by: { $0.id < $1.id }) where isWanted(role.id) {
            role.icon = try await picture(role.icon, of: role.name)
            roles.append(role)
        }
        return roles
    }

    /// An export of Discord does not say which emoji were the guild's own, so it gets the most used ones.
    func emojis(without known: Set<Snowflake>, room: Int) async throws -> [GuildEmoji] {
        let taken = try await run.existing(emojis: Array(survey.emojis.keys)).union(known)
        var emojis: [GuildEmoji] = []
        for (id, entry) in survey.emojis.sorted(by: { ($1.value.uses, $0.key) < ($0.value.uses, $1.key) }) {
            guard !taken.contains(id), let picture = entry.picture else { continue }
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

    func stickers(without known: Set<Snowflake>, room: Int) async throws -> [Sticker] {
        var taken = try await run.existing(emojis: survey.stickers.compactMap { $0["id"]?.snowflakeValue })
        taken.formUnion(known.union(survey.emojis.keys))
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

    func rules(without known: Set<Snowflake>) -> [ModerationRule] {
        var rules: [ModerationRule] = []
        for json in survey.rules {
            guard let id = json["id"]?.snowflakeValue, !known.contains(id) else { continue }
            var reader = BodyReader(json)
            let rule = ModerationRule(id: id, guildID: guildID, creatorID: owner, &reader)
            if rules.count(where: { $0.trigger == rule.trigger }) >= rule.trigger.limit {
                reader.refuse("trigger_type", code: "", message: "A guild has at most \(rule.trigger.limit) of these.")
            }
            do {
                try reader.finish()
                rules.append(rule)
            } catch {
                media.report.problem(place, "AutoMod rule \(rule.name) skipped: \(error.fieldsAndReasons)")
            }
        }
        return rules
    }

    /// Nobody is interested in them yet, because the guild has no members. The node brings their status up to date.
    func events() async throws -> [ScheduledEvent] {
        var (events, counts) = ([ScheduledEvent](), [Bool: Int]())
        for json in survey.events {
            func skip(_ reason: String) {
                media.report.problem(place, "event \(json.label("name") ?? "") skipped: \(reason)")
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
                event.image = try await picture(event.image, of: event.name)
                events.append(event)
            }
        }
        return events
    }
}
