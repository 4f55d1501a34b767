import FluxCore

/// A guild without its messages and people. Pictures are still addresses in the export.
struct GuildLayout {
    /// The bounds that a guild's actor keeps, and for archived threads and posts those of an import's memory.
    static let limits = (
        channels: ImportLimits.channels, threads: 500_000, activeThreads: 1_000, posts: 500_000, activePosts: 2_750,
        roles: ImportLimits.roles, emojis: 500
    )

    var guild: Guild
    var roles: [RoleID: Role]
    var channels: [ChannelID: Channel] = [:]
    private(set) var newMembers = NewMemberSettings()
    /// The channels that are private because no layout file has told their permissions.
    private(set) var unknownPermissions: Set<ChannelID> = []
    /// The roles whose permissions no layout file has told.
    private(set) var unknownRoles: Set<RoleID>
    /// The parents of threads of which the export tells only the name.
    private var guessed: Set<ChannelID> = []
    /// The threads that hold a message with their own id, as only posts do.
    private var posts: Set<ChannelID> = []

    init(id: GuildID, name: String) {
        guild = Guild(id: id, name: name, ownerID: id)
        roles = [id: Role(id: id, guildID: id, name: "@everyone", permissions: .everyoneDefault)]
        unknownRoles = [id]
    }

    /// Categories, then channels, then threads.
    var orderedChannels: [Channel] {
        func rank(_ channel: Channel) -> Int { channel.kind == .category ? 0 : channel.kind.isThread ? 2 : 1 }
        return channels.values.sorted { (rank($0), $0.id) < (rank($1), $1.id) }
    }

    /// Of a role or a channel.
    func knowsPermissions(of id: Snowflake) -> Bool {
        (roles[id] != nil || channels[id] != nil) && !unknownRoles.contains(id) && !unknownPermissions.contains(id)
    }

    /// Adds the `channel` of an exported file, and a parent for it where that has no file. The file does not say who could read
    /// them, so both are private.
    mutating func add(_ head: JSON, id: ChannelID) {
        let kind = ExportFormat.number(of: head["type"], in: ExportFormat.channelKinds).flatMap(ChannelKind.init)
        var channel = Channel(
            id: id, kind: kind.flatMap { $0.isOfGuild && $0 != .category ? $0 : nil } ?? .text, guildID: guild.id,
            name: head.label("name") ?? "\(id)", topic: head.label("topic", limit: 1_024),
            parentID: head["categoryId"]?.snowflakeValue)
        if channel.kind.isThread {
            channel.thread = ThreadDetails(createdAt: id.timestamp)
            channel.thread?.isArchived = true
        }
        addPrivate(channel)
        guessed.remove(id)
        guard let parent = channel.parentID, channels[parent] == nil else { return }
        if channel.kind.isThread { guessed.insert(parent) }
        addPrivate(
            Channel(
                id: parent, kind: channel.kind.isThread ? .text : .category, guildID: guild.id,
                name: head.label("category") ?? "\(parent)"))
    }

    mutating func note(message id: MessageID, in channel: ChannelID) {
        if id == channel { posts.insert(id) }
        // Nobody could read it in a forum.
        if channels[channel]?.kind.isForum == true { setKind(.text, of: channel) }
    }

    private mutating func setKind(_ kind: ChannelKind, of id: ChannelID) {
        channels[id]?.kind = kind
        channels[id]?.forum = kind.isForum ? ForumSettings() : nil
    }

    /// The exporter writes no file for a forum, so it is known by its posts.
    private mutating func findForums() {
        let notForums = Set(channels.values.filter { $0.kind != .publicThread }.compactMap(\.parentID))
        for id in guessed.intersection(posts.compactMap { channels[$0]?.parentID }).subtracting(notForums) {
            setKind(.forum, of: id)
        }
    }

    private mutating func addPrivate(_ channel: Channel) {
        channels[channel.id] = channel
        guard !channel.kind.isThread else { return }
        channels[channel.id]?.overwrites = [.closing(guild.id)]
        unknownPermissions.insert(channel.id)
    }

    /// Adds a role of an exported author. The export has no permissions.
    mutating func add(role json: JSON) -> RoleID? {
        guard let id = json["id"]?.snowflakeValue, id != guild.id else { return nil }
        if roles[id] == nil {
            unknownRoles.insert(id)
            roles[id] = Role(
                id: id, guildID: guild.id, name: json.label("name") ?? "\(id)", permissions: [],
                color: ExportFormat.color(json["color"]) ?? 0,
                position: min(max(1, json["position"]?.intValue ?? 1), 1_000))
        }
        return id
    }

    /// Makes the parts fit together, as a guild's actor expects. Returns the reason if they cannot.
    mutating func settle(_ report: MoveReport) -> String? {
        findForums()
        for channel in channels.values {
            let parent = channel.parentID.flatMap { channels[$0] }?.kind
            if channel.kind == .publicThread, parent?.isForum == true {
                var post = channel.post ?? PostDetails()
                if channel.thread?.isArchived == true { post.isPinned = false }
                if channel.post == nil { post.isClosed = channel.thread?.isArchived == true }
                channels[channel.id]?.post = post
            } else if channel.kind.isThread {
                channels[channel.id]?.post = nil
                guard parent == .text || parent == .news else { return "thread \(channel.id) is in no text channel" }
            } else if parent != .category || channel.kind == .category {
                channels[channel.id]?.parentID = nil
            }
        }
        archiveSurplus(report)
        let all = channels.values.compactMap(\.thread)
        let threads = all.filter { $0.post == nil }
        let counts = [
            ("channels", channels.count - all.count, Self.limits.channels),
            ("roles", roles.count, Self.limits.roles),
            ("threads", threads.count, Self.limits.threads),
            ("posts", all.count - threads.count, Self.limits.posts),
        ]
        return counts.first { $1 > $2 }.map { "it has \($1) \($0), and a guild may have \($2); leave some files out" }
    }

    /// Archives the oldest active threads and posts beyond their limits. Pinned posts go last.
    private mutating func archiveSurplus(_ report: MoveReport) {
        let active = channels.values.filter { $0.thread?.isArchived == false }
            .sorted { ($0.post?.isPinned == true ? 1 : 0, $0.id) < ($1.post?.isPinned == true ? 1 : 0, $1.id) }
        for (isPost, limit) in [(false, Self.limits.activeThreads), (true, Self.limits.activePosts)] {
            for thread in active.filter({ ($0.post != nil) == isPost }).dropLast(limit) {
                channels[thread.id]?.thread?.isArchived = true
                channels[thread.id]?.post?.isPinned = false
                report.problem(
                    thread.name, "archived: a guild has at most \(limit) active \(isPost ? "posts" : "threads")")
            }
        }
    }
}

// MARK: The layout file, whose objects have the fields of the API

extension GuildLayout {
    private static let number = 0...Int(Int32.max)

    /// Takes settings, roles and channels from the file. Throws the fields that are wrong.
    mutating func apply(_ file: JSON) throws(APIError) {
        var reader = BodyReader(file)
        _ = reader.require("version", reader.choice("version", of: [ExportFormat.layoutVersion]))
        readSettings(&reader)
        newMembers = NewMemberSettings(&reader)
        if !newMembers.screening.fields.isEmpty, newMembers.screening.version == nil {
            newMembers.screening.version = guild.id.timestamp
        }
        let chosen = [Guild.joinMessagesFeature, Guild.allMessagesFeature]
            .filter { file.elements("features").contains(.string($0)) }
        guild.features = newMembers.features(replacing: chosen)
        let id = guild.id
        let listed =
            reader.parts("roles", count: 0...Self.limits.roles) { Role(imported: &$0, guildID: id) }.value ?? []
        for case let role? in listed {
            roles[role.id] = role
            unknownRoles.remove(role.id)
        }
        let places =
            reader.parts("channels", count: 0...Self.limits.channels + Self.limits.threads + Self.limits.posts) {
                Channel(imported: &$0, guildID: id)
            }
            .value ?? []
        for case let channel? in places {
            channels[channel.id] = channel
            unknownPermissions.remove(channel.id)
            guessed.remove(channel.id)
        }
        let special: KeyValuePairs<String, WritableKeyPath<Guild, ChannelID?>> = [
            "afk_channel_id": \.afkChannelID, "system_channel_id": \.systemChannelID,
            "rules_channel_id": \.rulesChannelID,
            "public_updates_channel_id": \.publicUpdatesChannelID,
        ]
        for (key, path) in special { guild[keyPath: path] = reader.snowflake(key).value.flatMap { channels[$0]?.id } }
        try reader.finish()
    }

    private mutating func readSettings(_ reader: inout BodyReader) {
        guild.name = reader.name("name", 1...100).value ?? guild.name
        guild.description = reader.string("description", length: 0...300).value
        guild.preferredLocale = reader.string("preferred_locale", length: 1...35).value ?? guild.preferredLocale
        guild.icon = reader.string("icon", length: 1...4_096).value
        guild.splash = reader.string("splash", length: 1...4_096).value
        guild.banner = reader.string("banner", length: 1...4_096).value
        guild.afkTimeout = reader.integer("afk_timeout", in: 0...3_600).value ?? guild.afkTimeout
        guild.systemChannelFlags = reader.integer("system_channel_flags", in: Self.number).value ?? 0
        guild.verificationLevel = Guild.enforced(
            verificationLevel: reader.integer("verification_level", in: 0...4).value ?? 0)
        guild.defaultMessageNotifications = reader.integer("default_message_notifications", in: 0...1).value ?? 0
    }
}
