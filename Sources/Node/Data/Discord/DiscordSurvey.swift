import FluxAPI
import FluxConfiguration
import FluxCore

/// Reads all of a guild on Discord but its messages. A part that the bot may not read, or that Flux cannot take, is named and left out.
final class DiscordSurvey {
    /// A channel whose messages can be read.
    struct Source {
        let id: ChannelID
        /// Nil if Discord knows of none.
        let newest: MessageID?
        /// Discord tells it only of threads.
        let count: Int?
    }

    private static let place = "Discord"
    private static let page = 1_000
    private static let banLimit = 100_000

    let guild: ExportedGuild
    let format: DiscordFormat
    /// Channels before threads, because the largest take longest.
    private(set) var sources: [Source] = []
    private let found: DiscordPreview.Found
    private let client: DiscordClient
    private let report: MoveReport
    private var threadCount = 0

    init(_ found: DiscordPreview.Found, client: DiscordClient, report: MoveReport) {
        (self.found, self.client, self.report) = (found, client, report)
        guild = ExportedGuild(GuildLayout(id: found.id, name: found.name))
        guild.layoutFile = Self.place
        let stickers = found.json.elements("stickers").filter { $0["format_type"] != 3 }
        format = DiscordFormat(
            addresses: client.addresses, stickers: Set(stickers.compactMap { $0["id"]?.snowflakeValue }))
    }

    private var path: String { "/guilds/\(found.id)" }

    /// - Parameter only: these channels, without threads and the guild's other parts.
    func readStructure(only: [ChannelID]?) async throws {
        let channels = found.channels.filter { json in
            only.map { $0.contains(json["id"]?.snowflakeValue ?? ChannelID(0)) } ?? true
        }.filter { valid($0, "channel") { Channel(imported: &$0, guildID: found.id) } != nil }
        var file = found.json.overlaid(with: [
            "version": JSON(ExportFormat.layoutVersion), "roles": .array(roles()), "channels": .array(channels),
            "welcome_screen": nil,
            "icon": format.picture("icons/\(found.id)", found.json["icon"], size: 512),
            "splash": format.picture("splashes/\(found.id)", found.json["splash"], size: 2_048),
            "banner": format.picture("banners/\(found.id)", found.json["banner"], size: 2_048),
        ])
        if only == nil { file = file.overlaid(with: try await newMemberSettings()) }
        do { try guild.layout.apply(file) } catch {
            throw CommandFailure(.failure, "the guild's settings cannot be read: \(error.fieldsAndReasons)")
        }
        let readable = channels.filter(found.canRead)
        sources = readable.compactMap(source)
        if only == nil {
            try await readThreads(of: readable)
            try await readParts()
        }
        if let reason = guild.layout.settle() { throw CommandFailure(.failure, reason) }
    }

    private func valid<Value>(_ json: JSON, _ kind: String, _ read: (inout BodyReader) -> Value?) -> Value? {
        var reader = BodyReader(json)
        let value = read(&reader)
        do { try reader.finish() } catch {
            report.problem(
                Self.place, "\(kind) \(json.label("name") ?? "") skipped: \(error.fieldsAndReasons)",
                kind: "\(kind) skipped")
            return nil
        }
        return value
    }

    /// Discord's positions have gaps and ties. Of two at one position, the older ranks higher.
    private func roles() -> [JSON] {
        let read = found.json.elements("roles").compactMap { json in
            valid(json, "role") { Role(imported: &$0, guildID: found.id) }.map { (role: $0, json: json) }
        }
        let ordered = read.sorted {
            ($0.role.isEveryone ? -1 : $0.role.position, $1.role.id) < (
                $1.role.isEveryone ? -1 : $1.role.position, $0.role.id
            )
        }
        return ordered.enumerated().map { position, entry in
            entry.json.overlaid(with: [
                "position": JSON(position),
                "icon": format.picture("role-icons/\(entry.role.id)", entry.json["icon"], size: 128),
            ])
        }
    }

    private func newMemberSettings() async throws -> JSON {
        var settings = JSONObject()
        let parts = [
            ("GUILD_ONBOARDING", "onboarding"), ("WELCOME_SCREEN_ENABLED", "welcome-screen"),
            ("MEMBER_VERIFICATION_GATE_ENABLED", "member-verification"),
        ]
        for (feature, route) in parts where found.json.elements("features").contains(.string(feature)) {
            let key = route.replacing("-", with: "_")
            guard let json = try await client.getIfAllowed("\(path)/\(route)") else {
                report.problem(Self.place, "\(route) skipped: Discord does not give it; set it up again here")
                continue
            }
            let part = JSONObject([.init(key: key, value: (["enabled": true] as JSON).overlaid(with: json))])
            if valid(.object(part), route, { NewMemberSettings(&$0) }) != nil { settings = settings.merging(part) }
        }
        return .object(settings)
    }

    private func source(_ json: JSON) -> Source? {
        guard let id = json["id"]?.snowflakeValue, guild.layout.channels[id]?.kind.holdsMessages == true else {
            return nil
        }
        return Source(id: id, newest: json["last_message_id"]?.snowflakeValue, count: json["message_count"]?.intValue)
    }

    private func readThreads(of parents: [JSON]) async throws {
        let ids = Set(parents.compactMap { $0["id"]?.snowflakeValue })
        for json in try await client.getIfAllowed("\(path)/threads/active")?.elements("threads") ?? [] {
            add(thread: json, under: ids)
        }
        for parent in parents {
            guard let id = parent["id"]?.snowflakeValue, let kind = guild.layout.channels[id]?.kind else { continue }
            let seesPrivate = kind == .text && found.permissions(in: parent).contains(.manageThreads)
            for list in (kind == .text || kind == .news || kind.isForum ? ["public"] : [])
                + (seesPrivate ? ["private"] : [])
            {
                var query = ""
                while let page = try await client.getIfAllowed(
                    "/channels/\(id)/threads/archived/\(list)?limit=100\(query)")
                {
                    report.progress("reading: \(threadCount) threads")
                    for json in page.elements("threads") { add(thread: json, under: ids) }
                    let last = page.elements("threads").last?["thread_metadata"]?["archive_timestamp"]?.stringValue
                    guard page["has_more"] == true, let next = last.map({ "&before=\(PercentEncoding.encode($0))" }),
                        next != query
                    else { break }
                    query = next
                }
            }
        }
    }

    private func add(thread json: JSON, under parents: Set<ChannelID>) {
        guard let thread = valid(json, "thread", { Channel(imported: &$0, guildID: found.id) }), thread.kind.isThread,
            let parent = thread.parentID, parents.contains(parent), guild.layout.channels[thread.id] == nil
        else { return }
        if guild.layout.channels[parent]?.kind.isForum != true {
            guard threadCount < GuildLayout.limits.threads else {
                return report.problem(thread.name, "thread skipped: a guild has at most \(threadCount)")
            }
            threadCount += 1
        }
        guild.layout.channels[thread.id] = thread
        if let source = source(json) { sources.append(source) }
    }

    private func readParts() async throws {
        for emoji in found.json.elements("emojis") { guild.add(emoji: format.emoji(emoji), in: Self.place) }
        for sticker in found.json.elements("stickers").map(format.sticker) {
            if sticker["format"] == "Lottie" {
                report.problem(
                    Self.place, "sticker \(sticker.label("name") ?? "") skipped: Flux cannot play Lottie",
                    kind: "sticker skipped: Flux cannot play Lottie")
            } else {
                guild.stickers.append(
                    sticker.label("tags") == nil ? sticker.overlaid(with: ["tags": sticker["name"] ?? ""]) : sticker)
            }
        }
        if found.permissions().contains(.manageGuild) {
            guild.rules = try await client.getIfAllowed("\(path)/auto-moderation/rules")?.arrayValue ?? []
        }
        guild.events = (try await client.getIfAllowed("\(path)/scheduled-events")?.arrayValue ?? []).map { event in
            let folder = "guild-events/\(event["id"]?.snowflakeValue ?? Snowflake(0))"
            return event.overlaid(with: ["image": format.picture(folder, event["image"], size: 1_024)])
        }
    }

    /// Members with their roles and private threads, and the banned.
    func readPeople(withMembers: Bool) async throws {
        if withMembers {
            guild.knowsMembers = try await pages(of: "\(path)/members", limit: Guild.maximumMembers) { member in
                guild.add(member: member, as: format.person(member["user"], member: member))
            }
            if !guild.knowsMembers {
                report.problem(Self.place, "members skipped: switch on Server Members Intent, and move again")
            }
        }
        for thread in guild.layout.channels.values where thread.kind == .privateThread && guild.knowsMembers {
            let members = try await client.getIfAllowed("/channels/\(thread.id)/thread-members")?.arrayValue ?? []
            for case let id? in members.map({ $0["user_id"]?.snowflakeValue }) {
                guild.people[id]?.author.rights.threads.append(thread.id)
            }
        }
        guard found.permissions().contains(.banMembers) else { return }
        _ = try await pages(of: "\(path)/bans", limit: Self.banLimit) { ban in
            guard let id = ban["user"]?["id"]?.snowflakeValue else { return }
            // Their avatars would be downloaded for nothing.
            guild.add(person: format.person(ban["user"]).overlaid(with: ["avatarUrl": nil]), in: Self.place)
            guild.bans.append(
                Ban(guildID: found.id, userID: id, reason: ban.label("reason", limit: 512), createdAt: .now()))
        }
    }

    /// Reads a list by the growing ids of its users. Returns false if Discord refuses it.
    private func pages(of path: String, limit: Int, take: (JSON) -> Void) async throws -> Bool {
        func id(_ entry: JSON) -> UserID? { entry["user"]?["id"]?.snowflakeValue }
        var (after, count) = (Snowflake(0), 0)
        while true {
            guard let page = try await client.getIfAllowed("\(path)?limit=\(Self.page)&after=\(after)")?.arrayValue
            else { return false }
            let new = page.filter { id($0).map { $0 > after } == true }
            new.prefix(limit - count).forEach(take)
            count += new.count
            report.progress("reading: \(guild.people.count) people")
            guard count <= limit else {
                report.problem(Self.place, "only the first \(limit) of \(path) are read")
                return true
            }
            guard page.count >= Self.page, let last = new.compactMap(id).max() else {
                return true
            }
            after = last
        }
    }
}
