import FluxCore

/// Loads whole guilds when their actors are activated.
///
/// A guild's parts are read one after the other. They belong together all the same: the new owner reads after its acquisition has
/// committed, and nobody else can commit a change of the guild from then on.
public struct GuildLoading: Sendable {
    /// A small guild has fewer rows than this in each part.
    static let smallLimit = 250

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The guild, in one round trip whatever its size; nil if there is none, or none any more.
    public func load(_ id: GuildID) async throws(StoreError) -> LoadedGuild? {
        let parts = GuildPart.allCases.filter { $0 != .members }
        let answers = try await database.transaction(
            [Statement(Self.members, [.id(id)]), Statement(Database.lookUpSettings)]
                + parts.map { $0.statement(of: [id], limit: .max) })
        var rows = Dictionary(uniqueKeysWithValues: zip(parts, answers.dropFirst(2).map { Array($0) }))
        rows[.members] = Array(answers[0])
        return rows[.guild]?.isEmpty == false ? try Self.read(rows) : nil
    }

    /// The small guilds among these, in one round trip. A large guild is left out, because it would hold up the others.
    /// - Parameter ids: must differ.
    public func loadSmall(_ ids: [GuildID]) async throws(StoreError) -> [GuildID: LoadedGuild] {
        var loaded: [GuildID: LoadedGuild] = [:]
        for (id, parts) in try await rows(of: ids, limit: Self.smallLimit)
        where parts.values.allSatisfy({ $0.count < Self.smallLimit }) {
            loaded[id] = try Self.read(parts)
        }
        return loaded
    }

    /// Returns the preview that an invite shows, if the guild exists: the guild's row and the number of its members.
    public func preview(_ id: GuildID) async throws(StoreError) -> (guild: Guild, memberCount: Int)? {
        guard let row = try await database.run(Statement(Self.preview, [.id(id)])).first else { return nil }
        return (try Guild.columns.read(row), try row.integer("members"))
    }

    /// The guild's roles and one channel's overwrites.
    package func permissions(in channel: ChannelID, of id: GuildID) async throws(StoreError) -> ([Role], [Overwrite]) {
        let answers = try await database.lookUp([
            Statement(Self.guildRoles, [.id(id)]), Statement(Self.channelOverwrites, [.id(id), .id(channel)]),
        ])
        return (try answers[0].map(Role.columns.read), try answers[1].map(OverwriteRow.read).map(\.overwrite))
    }

    private static let guildRoles = PreparedQuery(
        "guildLoading.guildRoles", "SELECT \(Role.columns) FROM roles r WHERE r.guild_id = $1", [.int8])

    private static let channelOverwrites = PreparedQuery(
        "guildLoading.channelOverwrites",
        "SELECT \(OverwriteRow.columns) FROM overwrites o WHERE o.guild_id = $1 AND o.channel_id = $2", [.int8, .int8])

    // Planned for its guild: if that has most of the server's users, one pass over them is cheaper than a look-up for each.
    private static let members = PreparedQuery(
        "guildLoading.allMembers",
        """
        SELECT \(GuildMember.columns) FROM members m JOIN users u ON u.id = m.user_id
        WHERE m.guild_id = $1 LIMIT \(Guild.maximumMembers)
        """, [.int8])

    private static let preview = PreparedQuery(
        "guildLoading.preview",
        """
        SELECT \(Guild.columns), (SELECT count(*) FROM members WHERE guild_id = $1) AS members
        FROM guilds g WHERE g.id = $1 AND g.deleted_at IS NULL
        """, [.int8])

    /// Returns the rows of those guilds that exist, at most `limit` for each part.
    private func rows(of ids: [GuildID], limit: Int) async throws(StoreError) -> [GuildID: [GuildPart: [Row]]] {
        let answers = try await database.lookUp(GuildPart.allCases.map { $0.statement(of: ids, limit: limit) })
        var guilds: [GuildID: [GuildPart: [Row]]] = [:]
        for (part, answer) in zip(GuildPart.allCases, answers) {
            for (id, rows) in try answer.byWanted() { guilds[id, default: [:]][part] = rows }
        }
        return guilds.filter { $0.value[.guild] != nil }
    }

    static let columns = Columns<(Guild, invites: Int, bans: Int, version: Int64)> { row in
        func count(_ table: String) -> Int { row["(SELECT count(*) FROM \(table) WHERE guild_id = g.id)"] }
        return (row.read(Guild.columns), count("invites"), count("bans"), row["g.version"])
    }

    private static func read(_ parts: [GuildPart: [Row]]) throws(StoreError) -> LoadedGuild {
        func rows(_ part: GuildPart) -> [Row] { parts[part] ?? [] }
        guard let row = rows(.guild).first else { throw .corrupt("a guild without its row") }
        let (guild, invites, bans, version) = try columns.read(row)
        var loaded = LoadedGuild(
            guild: guild, roles: try rows(.roles).map(Role.columns.read).sorted { $0.id < $1.id },
            channels: try channels(rows(.channels), overwrites: rows(.overwrites)),
            members: try members(rows(.members)),
            emojis: try rows(.emojis).map(GuildEmoji.columns.read).sorted { $0.id < $1.id },
            inviteCount: invites, banCount: bans, version: UInt64(bitPattern: version))
        try PublicationRow.read(rows(.publications), into: &loaded.channels)
        try Retentions.read(rows(.retentions), into: &loaded)
        loaded.stickers = try rows(.stickers).map(Stickers.columns.read).sorted { $0.id < $1.id }
        loaded.sounds = try rows(.sounds).map(SoundboardSounds.columns.read).sorted { $0.id < $1.id }
        for row in rows(.timeOuts) { loaded.absentTimeOuts[try row.id(0)] = try row.timestamp(1) }
        for row in rows(.absentMutes) {
            loaded.absentMutes[try row.id(0)] = AbsentMute(
                mute: try row.bool(1), deaf: try row.bool(2), leftAt: try row.timestamp(3))
        }
        for row in rows(.deletedTails) { loaded.deletedTails.insert(try row.id(0)) }
        for row in rows(.mentions) { loaded.newestMentions[try row.id(0)] = try row.id(1) }
        loaded.threads = try ThreadRow.read(rows(.threads), members: rows(.threadMembers)).sorted { $0.id < $1.id }
        for row in rows(.rules) {
            guard let rule = ModerationRule(json: try row.parsed(0)) else { throw .corrupt("moderation rule") }
            loaded.rules.append(rule)
        }
        loaded.rules.sort { $0.id < $1.id }
        if let row = rows(.safety).first { loaded.safety = GuildSafety(json: try row.parsed(0)) }
        if let row = rows(.newMembers).first {
            var reader = BodyReader(try row.parsed(0))
            loaded.newMembers = NewMemberSettings(&reader)
        }
        for row in rows(.stages) { loaded.stages.append(try StageInstance(row)) }
        loaded.scheduledEvents = try rows(.scheduledEvents).map(ScheduledEvents.read).sorted {
            $0.event.id < $1.event.id
        }
        loaded.voiceStates = try VoiceStates.read(rows(.voiceStates))
        for row in rows(.voids) { loaded.channelsWithVoids.append(try row.id(0)) }
        return loaded
    }

    /// Sorts before it decodes, because members are large to move.
    private static func members(_ rows: [Row]) throws(StoreError) -> [GuildMember] {
        let ids = try rows.map { row throws(StoreError) in try row.int(0) }
        return try rows.indices.sorted { ids[$0] < ids[$1] }.map { index throws(StoreError) in
            try GuildMember.columns.read(rows[index])
        }
    }

    private static func channels(_ rows: [Row], overwrites: [Row]) throws(StoreError) -> [Channel] {
        var byChannel: [ChannelID: [Overwrite]] = [:]
        for row in overwrites {
            let (channelID, overwrite) = try OverwriteRow.read(row)
            byChannel[channelID, default: []].append(overwrite)
        }
        var channels: [Channel] = []
        for row in rows {
            var channel = try ChannelRow.columns.read(row)
            channel.overwrites = byChannel[channel.id]?.sorted { $0.id < $1.id } ?? []
            channels.append(channel)
        }
        return channels.sorted { $0.id < $1.id }
    }
}
