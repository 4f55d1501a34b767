import FluxCore

/// Loads a whole guild when its actor is activated.
public struct GuildLoading: Sendable {
    /// Bounds of what is read; the actor keeps a guild well below them.
    public static let roleLimit = 1_000
    public static let channelLimit = 2_000
    public static let threadLimit = 100_000
    public static let overwriteLimit = 200_000
    public static let emojiLimit = 1_000
    public static let timeOutLimit = 100_000

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The guild, in one round trip whatever its size; nil if there is none, or none any more.
    ///
    /// The parts are read one after the other. They belong together all the same: the new owner reads after its
    /// acquisition has committed, and nobody else can commit a change of the guild from then on.
    public func load(_ id: GuildID) async throws(StoreError) -> LoadedGuild? {
        let answers = try await database.transaction([
            Statement(Queries.guild, [.id(id)]),
            Statement(Queries.roles, [.id(id), .int(Self.roleLimit)]),
            Statement(Queries.channels, [.id(id), .int(Self.channelLimit)]),
            Statement(Queries.overwrites, [.id(id), .int(Self.overwriteLimit)]),
            Statement(Queries.members, [.id(id), .int(Guild.maximumMembers)]),
            Statement(Queries.emojis, [.id(id), .int(Self.emojiLimit)]),
            Statement(Queries.timeOuts, [.id(id), .int(Self.timeOutLimit)]),
            Statement(Queries.mentions, [.id(id), .int(Self.channelLimit + Self.threadLimit)]),
            Statement(ThreadRow.ofGuild, [.id(id), .int(Self.threadLimit)]), Statement(ThreadRow.members, [.id(id)]),
            Statement(Queries.rules, [.id(id)]), Statement(Queries.safety, [.id(id)]),
            Statement(StageInstance.ofGuild, [.id(id)]), Statement(VoiceStates.Queries.list, [.id(id)]),
        ])
        guard let row = answers[0].first else { return nil }
        var roles: [Role] = []
        for row in answers[1] { roles.append(try RoleRow.read(row)) }
        var members: [GuildMember] = []
        members.reserveCapacity(answers[4].count)
        for row in answers[4] { members.append(try MemberRow.readWithUser(row)) }
        var emojis: [GuildEmoji] = []
        for row in answers[5] { emojis.append(try EmojiRow.read(row)) }
        var timeOuts: [UserID: Timestamp] = [:]
        for row in answers[6] { timeOuts[try row.id(0)] = try row.timestamp(1) }
        var mentions: [ChannelID: MessageID] = [:]
        for row in answers[7] { mentions[try row.id(0)] = try row.id(1) }
        var loaded = LoadedGuild(
            guild: try GuildRow.read(row), roles: roles,
            channels: try channels(answers[2], overwrites: answers[3]), members: members, emojis: emojis,
            absentTimeOuts: timeOuts,
            inviteCount: try row.integer(.position(GuildRow.count)),
            banCount: try row.integer(.position(GuildRow.count + 1)),
            version: try row.integer(.position(GuildRow.count + 2)), newestMentions: mentions)
        loaded.threads = try ThreadRow.read(answers[8], members: answers[9])
        for row in answers[10] {
            guard let json = try? JSON.parse(row.json(0)), let rule = ModerationRule(json: json) else {
                throw .corrupt("moderation rule")
            }
            loaded.rules.append(rule)
        }
        if let row = answers[11].first {
            guard let json = try? JSON.parse(row.json(0)) else { throw .corrupt("safety settings") }
            loaded.safety = GuildSafety(json: json)
        }
        for row in answers[12] { loaded.stages.append(try StageInstance(row)) }
        loaded.voiceStates = try VoiceStates.read(answers[13])
        return loaded
    }

    /// Returns the preview that an invite shows, if the guild exists: the guild's row and the number of its members.
    public func preview(_ id: GuildID) async throws(StoreError) -> (guild: Guild, memberCount: Int)? {
        guard let row = try await database.run(Statement(Queries.preview, [.id(id)])).first else { return nil }
        return (try GuildRow.read(row), try row.integer(.position(GuildRow.count)))
    }

    private func channels(_ rows: Rows, overwrites: Rows) throws(StoreError) -> [Channel] {
        var byChannel: [ChannelID: [Overwrite]] = [:]
        for row in overwrites {
            let (channelID, overwrite) = try OverwriteRow.read(row)
            byChannel[channelID, default: []].append(overwrite)
        }
        var channels: [Channel] = []
        for row in rows {
            var channel = try ChannelRow.read(row)
            channel.overwrites = byChannel[channel.id] ?? []
            channels.append(channel)
        }
        return channels
    }

    enum Queries {
        static let guild = PreparedQuery(
            "guildLoading.guild",
            """
            SELECT \(GuildRow.columns), (SELECT count(*) FROM invites WHERE guild_id = $1),
                (SELECT count(*) FROM bans WHERE guild_id = $1), g.version
            FROM guilds g WHERE g.id = $1 AND g.deleted_at IS NULL
            """, [.int8])

        static let roles = PreparedQuery(
            "guildLoading.roles",
            "SELECT \(RoleRow.columns) FROM roles r WHERE r.guild_id = $1 ORDER BY r.id LIMIT $2", [.int8, .int4])

        static let channels = PreparedQuery(
            "guildLoading.channels",
            """
            SELECT \(ChannelRow.columns) FROM channels c \(ChannelRow.heads)
            WHERE c.guild_id = $1 AND c.deleted_at IS NULL AND c.kind NOT IN (10, 11, 12) ORDER BY c.id LIMIT $2
            """, [.int8, .int4])

        static let overwrites = PreparedQuery(
            "guildLoading.overwrites",
            """
            SELECT \(OverwriteRow.columns) FROM overwrites o WHERE o.guild_id = $1
            ORDER BY o.channel_id, o.target_id LIMIT $2
            """, [.int8, .int4])

        static let members = PreparedQuery(
            "guildLoading.members",
            """
            SELECT \(MemberRow.columns), \(UserRow.columns) FROM members m JOIN users u ON u.id = m.user_id
            WHERE m.guild_id = $1 ORDER BY m.user_id LIMIT $2
            """, [.int8, .int4])

        static let emojis = PreparedQuery(
            "guildLoading.emojis",
            "SELECT \(EmojiRow.columns) FROM emojis e WHERE e.guild_id = $1 ORDER BY e.id LIMIT $2", [.int8, .int4])

        static let timeOuts = PreparedQuery(
            "guildLoading.timeOuts",
            """
            SELECT user_id, ends_at FROM time_outs WHERE guild_id = $1 AND ends_at > now() ORDER BY user_id LIMIT $2
            """, [.int8, .int4])

        static let mentions = PreparedQuery(
            "guildLoading.mentions",
            """
            SELECT c.id, newest.id FROM channels c CROSS JOIN LATERAL (
                SELECT m.id FROM messages m WHERE m.channel_id = c.id AND (\(ReadStates.Queries.mentionsAnybody))
                ORDER BY m.id DESC LIMIT 1) newest
            WHERE c.guild_id = $1 AND c.deleted_at IS NULL LIMIT $2
            """, [.int8, .int4])

        static let rules = PreparedQuery(
            "guildLoading.rules", "SELECT body FROM moderation_rules WHERE guild_id = $1 ORDER BY id", [.int8])

        static let safety = PreparedQuery(
            "guildLoading.safety", "SELECT body FROM guild_safety WHERE guild_id = $1", [.int8])

        static let preview = PreparedQuery(
            "guildLoading.preview",
            """
            SELECT \(GuildRow.columns), (SELECT count(*) FROM members WHERE guild_id = $1)
            FROM guilds g WHERE g.id = $1 AND g.deleted_at IS NULL
            """, [.int8])
    }
}
