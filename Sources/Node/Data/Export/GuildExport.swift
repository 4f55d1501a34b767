import FluxCore
import FluxStore
import Foundation

/// Writes one file a channel, page by page, and a layout file with everything that the format has no place for.
final class GuildExport {
    private(set) var loaded: LoadedGuild
    let database: Database
    let media: ExportedMedia
    /// In their exported form.
    private(set) var people: [UserID: JSON] = [:]
    private(set) var emojiPictures: [EmojiID: String] = [:]
    private(set) var stickerPictures: [Snowflake: String] = [:]
    private var count = 0
    /// With all threads and posts, once `run` has begun.
    private var channels: [Channel]

    init(_ loaded: LoadedGuild, database: Database, media: ExportedMedia) {
        self.loaded = loaded
        self.database = database
        self.media = media
        channels = loaded.channels
    }

    /// Returns the number of messages.
    func run() async throws -> Int {
        try await writePlugins()
        try await readThreads()
        for emoji in loaded.emojis { emojiPictures[emoji.id] = try await media.emoji(emoji) }
        for sticker in loaded.stickers { stickerPictures[sticker.id] = try await media.sticker(sticker) }
        var timeOuts = loaded.absentTimeOuts
        var listed = loaded.members.map(\.user.id)
        for author in try await ImportedAuthors(of: loaded.guild.id, in: database).all() {
            let isClaimed = author.claim != nil
            people[author.user.id] = try await person(
                author.user, name: author.name, roles: isClaimed ? [] : author.roles)
            guard !isClaimed else { continue }
            timeOuts[author.user.id] = author.rights.timedOutUntil
            listed.append(author.user.id)
        }
        for entry in loaded.members {
            var user = entry.user
            (user.globalName, user.avatar) = (entry.member.nick ?? user.globalName, entry.member.avatar ?? user.avatar)
            people[user.id] = try await person(user, roles: entry.member.roles)
            timeOuts[user.id] = entry.member.timedOutUntil
        }
        try await writeLayout(people: Set(listed).sorted().compactMap { people[$0] }, timeOuts: timeOuts)
        let names = Dictionary(loaded.channels.map { ($0.id, $0.name) }) { first, _ in first }
        let written = channels.filter(\.kind.holdsMessages)
        var history = HistoryReader(of: written.map(\.id), in: loaded.guild.id, database)
        for channel in written {
            try await write(channel, parent: channel.parentID.flatMap { names[$0] }, from: &history)
        }
        return count
    }

    private func bans() async throws -> [JSON] {
        var (bans, last) = ([JSON](), UserID(0))
        while true {
            let page = try await Bans(database).list(guildID: loaded.guild.id, after: last)
            guard let end = page.last else { return bans }
            last = end.user.id
            for var entry in page {
                // Only the list of bans shows them, unless they have written.
                entry.user.avatar = nil
                var user = people[entry.user.id]
                if user == .none { user = try await person(entry.user) }
                bans.append([
                    "user": user ?? .null, "reason": Self.text(entry.ban.reason),
                    "created_at": .string(entry.ban.createdAt.iso8601),
                    "expires_at": Self.text(entry.ban.expiresAt?.iso8601),
                ])
            }
        }
    }

    /// Plugins arrive off, so the roles and overwrites of their bots are left out.
    private func writePlugins() async throws {
        let plugins = PluginExport(of: loaded.guild.id, in: database)
        let file = try media.create(ExportFormat.pluginsFile)
        try await plugins.read { try file.write(contentsOf: $0.flatMap { $0.encoded() + "\n".utf8 }) }
        try file.close()
        let bots = try await plugins.bots()
        let ids = bots.union(loaded.roles.filter { $0.botID.map(bots.contains) == true }.map(\.id))
        loaded.roles.removeAll { ids.contains($0.id) }
        for index in loaded.rules.indices { loaded.rules[index].exemptRoles.removeAll { ids.contains($0) } }
        for index in channels.indices { channels[index].overwrites.removeAll { ids.contains($0.id) } }
    }

    /// A guild is loaded without most of its threads.
    private func readThreads() async throws {
        for parent in loaded.channels {
            channels += try await Threads(database).all(in: parent.id).map { parent.forum.map($0.keepingTags) ?? $0 }
        }
    }

    func person(_ user: User, name: String? = nil, roles ids: [RoleID] = []) async throws -> JSON {
        let roles = loaded.roles.filter { ids.contains($0.id) }.sorted { $0.position > $1.position }
        let listed = roles.map { role -> JSON in
            [
                "id": JSON(role.id), "name": .string(role.name),
                "color": ExportFormat.hex(role.color == 0 ? nil : role.color),
                "position": JSON(role.position),
            ]
        }
        let avatar = try await media.image(user.avatar)
        return [
            "id": JSON(user.id), "name": .string(name ?? user.username), "discriminator": "0000",
            "nickname": .string(user.globalName ?? user.username),
            "color": ExportFormat.hex(roles.first { $0.color != 0 }?.color),
            "isBot": .bool(user.isBot), "roles": .array(listed), "avatarUrl": avatar.isNull ? "" : avatar,
        ]
    }

    private func writeLayout(people: [JSON], timeOuts: [UserID: Timestamp]) async throws {
        var (guild, roles) = (loaded.guild, loaded.roles)
        for picture in [\Guild.icon, \.splash, \.banner] {
            guild[keyPath: picture] = try await media.image(guild[keyPath: picture]).stringValue
        }
        for index in roles.indices { roles[index].icon = try await media.image(roles[index].icon).stringValue }
        var layout = JSON.written { guild.write(to: &$0, roles: roles) }.objectValue ?? JSONObject()
        layout["version"] = JSON(ExportFormat.layoutVersion)
        layout["channels"] = .array(channels.map { channel in JSON.written { channel.write(to: &$0) } })
        layout["emojis"] = .array(
            loaded.emojis.map { emoji in
                exported(Emoji(id: emoji.id, name: emoji.name, animated: emoji.animated))
                    .overlaid(with: ["roles": .array(emoji.roles.map { JSON($0) })])
            })
        layout["stickers"] = .array(
            loaded.stickers.map {
                exported($0.item).overlaid(with: ["tags": .string($0.tags), "description": Self.text($0.description)])
            })
        var events: [JSON] = []
        for event in loaded.scheduledEvents.map(\.event) {
            events.append(event.stored.overlaid(with: ["image": try await media.image(event.image)]))
        }
        layout["guild_scheduled_events"] = .array(events)
        layout = layout.merging(loaded.newMembers.json.objectValue ?? JSONObject())
        layout["people"] = .array(people)
        layout["bans"] = .array(try await bans())
        layout["auto_moderation_rules"] = .array(loaded.rules.map(\.json))
        layout["time_outs"] = .array(
            timeOuts.sorted { $0.key < $1.key }.map { id, end -> JSON in
                ["user_id": JSON(id), "until": .string(end.iso8601)]
            })
        layout["safety"] = loaded.safety.json
        let file = try media.create(ExportFormat.layoutFile)
        try file.write(contentsOf: JSON.object(layout).encoded())
        try file.close()
    }

    private func write(_ channel: Channel, parent: String?, from history: inout HistoryReader) async throws {
        let title = [loaded.guild.name, parent, channel.name].compactMap(\.self).map {
            ExportedMedia.safe($0, bytes: 70)
        }
        let file = try media.create("\(title.joined(separator: " - ")) [\(channel.id)].json")
        var text = Array(try await head(of: channel, parent: parent).encoded().dropLast())
        text += ",\"messages\":[".utf8
        let before = count
        while case let page = try await history.next(in: channel.id), !page.isEmpty {
            try await meetPeople(of: page)
            for message in page {
                text += (count == before ? "\n" : ",\n").utf8
                text += try await exported(message).encoded()
                count += 1
                media.report.progress("writing: \(count) messages")
            }
            try file.write(contentsOf: text)
            text = []
        }
        text += "\n],\"messageCount\":\(count - before)}\n".utf8
        try file.write(contentsOf: text)
        try file.close()
    }

    private func head(of channel: Channel, parent: String?) async throws -> JSON {
        let icon = try await media.image(loaded.guild.icon).stringValue ?? ""
        let guild: JSON = ["id": JSON(loaded.guild.id), "name": .string(loaded.guild.name), "iconUrl": .string(icon)]
        let place: JSON = [
            "id": JSON(channel.id),
            "type": ExportFormat.word(for: channel.kind.rawValue, in: ExportFormat.channelKinds),
            "categoryId": Self.text(channel.parentID?.description), "category": Self.text(parent),
            "name": .string(channel.name),
            "topic": Self.text(channel.topic),
        ]
        return [
            "guild": guild, "channel": place, "dateRange": ["after": .null, "before": .null],
            "exportedAt": .string(Timestamp.now().iso8601),
        ]
    }

    /// Loads those who have left the guild.
    private func meetPeople(of page: [ImportedMessage]) async throws {
        let named = page.flatMap { [$0.message.authorID] + $0.message.mentions + $0.reactions.flatMap(\.userIDs) }
        for user in try await Users(database).batch(Set(named).filter { people[$0] == .none }).values {
            people[user.id] = try await person(user)
        }
    }

    static func text(_ text: String?) -> JSON { text.map(JSON.string) ?? .null }
}
