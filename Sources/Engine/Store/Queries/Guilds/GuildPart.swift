import FluxCore

/// One of the queries that load a guild, with the reader of its rows. Each is asked for many guilds at once.
/// `LoadedGuild.parts` lists them.
struct GuildPart: Sendable {
    typealias Reader = @Sendable ([Row], inout LoadedGuild) throws(StoreError) -> Void

    let name: String
    let query: PreparedQuery
    let read: Reader
    /// The most rows that are read for one guild. Its actor keeps a guild well below that.
    private let limit: Int

    /// - Parameter selection: selects the rows of the guild `wanted.id`.
    init(_ name: String, limit: Int = Int(Int32.max), _ selection: String, read: @escaping Reader) {
        (self.name, self.limit, self.read) = (name, limit, read)
        // The readers sort. Postgres would sort a large guild's members on disk.
        query = .forEach("guildLoading.\(name)", order: nil, [.int4], "\(selection) LIMIT $2")
    }

    /// Asks for at most `limit` rows of each guild.
    func statement(of ids: [GuildID], limit: Int) -> Statement {
        Statement(query, [.ids(ids), .int(min(limit, self.limit))])
    }
}

extension GuildPart {
    private static let isLoaded = "c.guild_id = wanted.id AND NOT c.is_unloaded AND c.deleted_at IS NULL"

    /// `GuildLoading` makes the `LoadedGuild` of this row.
    static let guild = GuildPart(
        "guild", "SELECT \(GuildLoading.columns) FROM guilds g WHERE g.id = wanted.id AND g.deleted_at IS NULL"
    ) { _, _ in }

    static let roles = GuildPart(
        "roles", limit: 1_000, "SELECT \(Role.columns) FROM roles r WHERE r.guild_id = wanted.id ORDER BY r.id"
    ) { rows, loaded throws(StoreError) in
        loaded.roles = try rows.map(Role.columns.read).sorted { $0.id < $1.id }
    }

    static let channels = GuildPart(
        "channels", limit: 2_000,
        """
        SELECT \(ChannelRow.columns) FROM channels c \(ChannelRow.heads)
        WHERE \(isLoaded) AND c.kind NOT IN (10, 11, 12) ORDER BY c.id
        """
    ) { rows, loaded throws(StoreError) in
        loaded.channels = try rows.map(ChannelRow.columns.read).sorted { $0.id < $1.id }
    }

    static let overwrites = GuildPart(
        "overwrites", limit: 200_000,
        """
        SELECT \(OverwriteRow.columns) FROM overwrites o WHERE o.guild_id = wanted.id
        ORDER BY o.channel_id, o.target_id
        """
    ) { rows, loaded throws(StoreError) in
        var byChannel: [ChannelID: [Overwrite]] = [:]
        for (id, overwrite) in try rows.map(OverwriteRow.read) { byChannel[id, default: []].append(overwrite) }
        for (index, id) in loaded.channels.map(\.id).enumerated() {
            loaded.channels[index].overwrites = byChannel[id]?.sorted { $0.id < $1.id } ?? []
        }
    }

    // OFFSET 0 keeps Postgres from reading all users for each guild.
    static let members = GuildPart(
        "members", limit: Guild.maximumMembers,
        """
        SELECT \(GuildMember.columns)
        FROM members m CROSS JOIN LATERAL (SELECT * FROM users WHERE id = m.user_id OFFSET 0) u
        WHERE m.guild_id = wanted.id ORDER BY m.user_id
        """
    ) { rows, loaded throws(StoreError) in
        // Sorts before it decodes, because members are large to move.
        let ids = try rows.map { row throws(StoreError) in try row.int(0) }
        loaded.members = try rows.indices.sorted { ids[$0] < ids[$1] }.map { index throws(StoreError) in
            try GuildMember.columns.read(rows[index])
        }
    }

    static let emojis = GuildPart(
        "emojis", limit: 1_000, "SELECT \(GuildEmoji.columns) FROM emojis e WHERE e.guild_id = wanted.id ORDER BY e.id"
    ) { rows, loaded throws(StoreError) in
        loaded.emojis = try rows.map(GuildEmoji.columns.read).sorted { $0.id < $1.id }
    }

    static let timeOuts = GuildPart(
        "timeOuts", limit: 100_000,
        "SELECT user_id, ends_at FROM time_outs WHERE guild_id = wanted.id ORDER BY ends_at DESC"
    ) { rows, loaded throws(StoreError) in
        for row in rows { loaded.absentTimeOuts[try row.id(0)] = try row.timestamp(1) }
    }

    static let threads = GuildPart("threads", limit: 100_000, ThreadRow.ofGuild) { rows, loaded throws(StoreError) in
        loaded.threads = try rows.map(ThreadRow.columns.read).sorted { $0.id < $1.id }
    }

    static let threadMembers = GuildPart("threadMembers", ThreadRow.members) { rows, loaded throws(StoreError) in
        try ThreadRow.read(members: rows, into: &loaded.threads)
    }

    static let rules = GuildPart(
        "rules", "SELECT body FROM moderation_rules WHERE guild_id = wanted.id"
    ) { rows, loaded throws(StoreError) in
        for row in rows {
            guard let rule = ModerationRule(json: try row.parsed(0)) else { throw .corrupt("moderation rule") }
            loaded.rules.append(rule)
        }
        loaded.rules.sort { $0.id < $1.id }
    }

    static let safety = GuildPart(
        "safety", "SELECT body FROM guild_safety WHERE guild_id = wanted.id"
    ) { rows, loaded throws(StoreError) in
        if let row = rows.first { loaded.safety = GuildSafety(json: try row.parsed(0)) }
    }

    static let stages = GuildPart(
        "stages", "SELECT \(StageInstance.columns) FROM stage_instances WHERE guild_id = wanted.id"
    ) { rows, loaded throws(StoreError) in
        for row in rows { loaded.stages.append(try StageInstance(row)) }
    }

    static let voiceStates = GuildPart(
        "voiceStates", "SELECT body FROM voice_states WHERE host_id = wanted.id"
    ) { rows, loaded throws(StoreError) in
        loaded.voiceStates = try VoiceStates.read(rows)
    }

    static let voids = GuildPart(
        "voids", limit: channels.limit + threads.limit,
        """
        SELECT c.id FROM channels c
        CROSS JOIN LATERAL (SELECT seq FROM channel_log WHERE channel_id = c.id ORDER BY seq DESC LIMIT 1) newest
        CROSS JOIN LATERAL (
            SELECT seq FROM channel_log WHERE channel_id = c.id AND kind = \(LoggedEntry.voidKind)
            ORDER BY seq DESC LIMIT 1) void
        WHERE \(isLoaded) AND void.seq > newest.seq - \(Channels.voidHorizon)
        """
    ) { rows, loaded throws(StoreError) in
        for row in rows { loaded.channelsWithVoids.append(try row.id(0)) }
    }

    static let absentMutes = GuildPart(
        "absentMutes", limit: 100_000,
        "SELECT user_id, mute, deaf, left_at FROM absent_mutes WHERE guild_id = wanted.id"
    ) { rows, loaded throws(StoreError) in
        for row in rows {
            loaded.absentMutes[try row.id(0)] = AbsentMute(
                mute: try row.bool(1), deaf: try row.bool(2), leftAt: try row.timestamp(3))
        }
    }

    static let stickers = GuildPart(
        "stickers", limit: 1_000,
        "SELECT \(Stickers.columns) FROM stickers s WHERE s.guild_id = wanted.id ORDER BY s.id"
    ) { rows, loaded throws(StoreError) in
        loaded.stickers = try rows.map(Stickers.columns.read).sorted { $0.id < $1.id }
    }

    static let scheduledEvents = GuildPart(
        "scheduledEvents", limit: 1_000, ScheduledEvents.ofGuild
    ) { rows, loaded throws(StoreError) in
        loaded.scheduledEvents = try rows.map(ScheduledEvents.read).sorted { $0.event.id < $1.event.id }
    }

    static let newMembers = GuildPart(
        "newMembers", limit: 1, "SELECT body FROM new_member_settings WHERE guild_id = wanted.id"
    ) { rows, loaded throws(StoreError) in
        guard let row = rows.first else { return }
        var reader = BodyReader(try row.parsed(0))
        loaded.newMembers = NewMemberSettings(&reader)
    }

    static let sounds = GuildPart(
        "sounds", limit: 1_000, "SELECT \(SoundboardSounds.columns) FROM soundboard_sounds WHERE guild_id = wanted.id"
    ) { rows, loaded throws(StoreError) in
        loaded.sounds = try rows.map(SoundboardSounds.columns.read).sorted { $0.id < $1.id }
    }

    static let deletedTails = GuildPart(
        "deletedTails", limit: channels.limit + threads.limit,
        "SELECT c.id FROM channels c \(ChannelRow.heads) WHERE \(isLoaded) AND \(DeletedTail.exists)"
    ) { rows, loaded throws(StoreError) in
        for row in rows { loaded.deletedTails.insert(try row.id(0)) }
    }
}
