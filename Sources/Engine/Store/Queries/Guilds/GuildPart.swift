import FluxCore

/// One of the queries that load a guild. Each is asked for many guilds at once.
enum GuildPart: String, CaseIterable {
    case guild, roles, channels, overwrites, members, emojis, timeOuts, mentions, threads, threadMembers
    case rules, safety, stages, voiceStates, voids, absentMutes, stickers
    case scheduledEvents
    case newMembers
    case publications
    case sounds
    case retentions
    case deletedTails

    /// Asks for at most `limit` rows of each guild.
    func statement(of ids: [GuildID], limit: Int) -> Statement {
        Statement(Self.queries[self] ?? query, [.ids(ids), .int(min(limit, self.limit))])
    }

    private static let queries = Dictionary(uniqueKeysWithValues: allCases.map { ($0, $0.query) })

    /// The readers sort. Postgres would sort a large guild's members on disk.
    var query: PreparedQuery { .forEach("guildLoading.\(rawValue)", order: nil, [.int4], "\(selection) LIMIT $2") }

    /// The most rows that are read for one guild. Its actor keeps a guild well below that.
    private var limit: Int {
        switch self {
        case .roles, .emojis, .stickers, .sounds: 1_000
        case .channels, .publications, .retentions: 2_000
        case .scheduledEvents: 1_000
        case .newMembers: 1
        case .threads, .timeOuts, .absentMutes: 100_000
        case .overwrites: 200_000
        case .members: Guild.maximumMembers
        case .mentions, .voids, .deletedTails: Self.channels.limit + Self.threads.limit
        case .guild, .threadMembers, .rules, .safety, .stages, .voiceStates: Int(Int32.max)
        }
    }

    private static let isLoaded = "c.guild_id = wanted.id AND NOT c.is_unloaded AND c.deleted_at IS NULL"

    private var selection: String {
        switch self {
        case .guild: "SELECT \(GuildLoading.columns) FROM guilds g WHERE g.id = wanted.id AND g.deleted_at IS NULL"
        case .roles: "SELECT \(Role.columns) FROM roles r WHERE r.guild_id = wanted.id ORDER BY r.id"
        case .channels:
            """
            SELECT \(ChannelRow.columns) FROM channels c \(ChannelRow.heads)
            WHERE \(Self.isLoaded) AND c.kind NOT IN (10, 11, 12) ORDER BY c.id
            """
        case .publications: PublicationRow.ofGuild
        case .retentions: Retentions.ofGuild
        case .overwrites:
            """
            SELECT \(OverwriteRow.columns) FROM overwrites o WHERE o.guild_id = wanted.id
            ORDER BY o.channel_id, o.target_id
            """
        // OFFSET 0 keeps Postgres from reading all users for each guild.
        case .members:
            """
            SELECT \(GuildMember.columns)
            FROM members m CROSS JOIN LATERAL (SELECT * FROM users WHERE id = m.user_id OFFSET 0) u
            WHERE m.guild_id = wanted.id ORDER BY m.user_id
            """
        case .emojis: "SELECT \(GuildEmoji.columns) FROM emojis e WHERE e.guild_id = wanted.id ORDER BY e.id"
        case .stickers: "SELECT \(Stickers.columns) FROM stickers s WHERE s.guild_id = wanted.id ORDER BY s.id"
        case .sounds: SoundboardSounds.ofGuild
        case .timeOuts:
            "SELECT user_id, ends_at FROM time_outs WHERE guild_id = wanted.id AND ends_at > now() ORDER BY user_id"
        case .absentMutes: "SELECT user_id, mute, deaf, left_at FROM absent_mutes WHERE guild_id = wanted.id"
        case .mentions:
            """
            SELECT c.id, newest.id FROM channels c CROSS JOIN LATERAL (
                SELECT m.id FROM messages m WHERE m.channel_id = c.id AND (\(ReadStates.Queries.mentionsAnybody))
                    AND \(MessageSpans.bound("m.id", in: "c.id"))
                ORDER BY m.id DESC LIMIT 1) newest
            WHERE \(Self.isLoaded)
            """
        case .deletedTails:
            "SELECT c.id FROM channels c \(ChannelRow.heads) WHERE \(Self.isLoaded) AND \(DeletedTail.exists)"
        case .threads: ThreadRow.ofGuild
        case .threadMembers: ThreadRow.members
        case .rules: "SELECT body FROM moderation_rules WHERE guild_id = wanted.id"
        case .safety: "SELECT body FROM guild_safety WHERE guild_id = wanted.id"
        case .newMembers: "SELECT body FROM new_member_settings WHERE guild_id = wanted.id"
        case .stages: "SELECT \(StageInstance.columns) FROM stage_instances WHERE guild_id = wanted.id"
        case .scheduledEvents: ScheduledEvents.ofGuild
        case .voiceStates: "SELECT body FROM voice_states WHERE host_id = wanted.id"
        case .voids:
            """
            SELECT c.id FROM channels c
            CROSS JOIN LATERAL (SELECT seq FROM channel_log WHERE channel_id = c.id ORDER BY seq DESC LIMIT 1) newest
            CROSS JOIN LATERAL (
                SELECT seq FROM channel_log WHERE channel_id = c.id AND kind = \(LoggedEntry.voidKind)
                ORDER BY seq DESC LIMIT 1) void
            WHERE \(Self.isLoaded) AND void.seq > newest.seq - \(Channels.voidHorizon)
            """
        }
    }
}
