import FluxCore

/// Who is in which guild, read from the person's side: what no single guild's owner knows.
public struct Memberships: Sendable {
    /// The most guilds or members on one page.
    public static let pageLimit = 1_000
    /// The most guilds of a person. A bot may create guilds only below it, too.
    public static let personLimit = 200
    /// The most guilds of a bot.
    public static let botLimit = 2_500

    let database: Database

    public init(_ database: Database) { self.database = database }

    /// The ids of all the person's guilds, ascending. Stored and provisioned memberships may exceed the limit.
    public func guildIDs(of userID: UserID) async throws(StoreError) -> [GuildID] {
        try await database.run(Self.statement(of: [userID])).list { try $0.id(0) }
    }

    static func statement(of userIDs: [UserID]) -> Statement {
        Statement(Queries.guildIDs, [.ids(userIDs)])
    }

    /// For each of these people who has a guild, the one that they share with most of the others.
    package func commonestGuilds(of userIDs: [UserID]) async throws(StoreError) -> [UserID: GuildID] {
        try await database.lookUp(Statement(Queries.commonestGuilds, [.ids(userIDs)])).byID { try $0.id(1) }
    }

    /// Reserves a place for a membership that is about to be committed. The limit holds however many guilds ask at once.
    /// - Returns: false if the account has `limit` other guilds.
    public func reserve(_ guildID: GuildID, for userID: UserID, limit: Int) async throws(StoreError) -> Bool {
        try await database.run(Self.reservation(of: guildID, for: userID, limit: limit)).first?.bool(0) ?? false
    }

    static func reservation(of guildID: GuildID, for userID: UserID, limit: Int) -> Statement {
        Statement(Queries.reserve, [.id(userID), .id(guildID), .int(limit)])
    }

    /// The guilds that keep an overwrite or a mute for somebody, who may have left them.
    public func guildIDs(restricting userID: UserID) async throws(StoreError) -> [GuildID] {
        try await database.run(Statement(Queries.restricting, [.id(userID)])).list { try $0.id(0) }
    }

    /// The guilds in which a bot is suspended.
    package func guildIDs(suspending botID: UserID) async throws(StoreError) -> [GuildID] {
        try await database.run(Statement(Queries.suspending, [.id(botID)])).list { try $0.id(0) }
    }

    /// All the person's guilds by growing id.
    public func allGuilds(of userID: UserID) async throws(StoreError) -> [Guild] {
        var all: [Guild] = []
        while true {
            let page = try await guilds(of: userID, after: all.last?.id, limit: Self.pageLimit)
            all += page
            if page.count < Self.pageLimit { return all }
        }
    }

    /// A page of the person's guilds by growing id: those above `after` and below `before`; with `before` alone the last
    /// ones below it.
    public func guilds(
        of userID: UserID, before: GuildID? = nil, after: GuildID? = nil, limit: Int
    ) async throws(StoreError) -> [Guild] {
        let isBackward = before != nil && after == nil
        let rows = try await database.run(
            Statement(
                isBackward ? Queries.guildsBackward : Queries.guildsForward,
                [.id(userID), .id(after ?? Snowflake(0)), .id(before ?? .maximum), .int(Self.clamp(limit))]))
        let guilds = try rows.map(Guild.columns.read)
        return isBackward ? guilds.reversed() : guilds
    }

    /// The guilds that both are in, with the other one's name there, at most `pageLimit`.
    public func mutualGuilds(
        _ userID: UserID, _ otherID: UserID
    ) async throws(StoreError) -> [(guildID: GuildID, nick: String?)] {
        let rows = try await database.run(
            Statement(Queries.mutualGuilds, [.id(userID), .id(otherID), .int(Self.pageLimit)]))
        return try rows.list { (try $0.id(0), try $0.optionalText(1)) }
    }

    /// A custom emoji of one of the person's guilds; nil if there is none that they may use.
    public func emoji(_ id: EmojiID, of userID: UserID) async throws(StoreError) -> GuildEmoji? {
        guard let row = try await database.run(Statement(Queries.emoji, [.id(id), .id(userID)])).first else {
            return nil
        }
        return try GuildEmoji.columns.read(row)
    }

    /// Those of the emoji that are reserved for roles which the user lacks, or for another bot.
    public func emojis(among ids: Set<EmojiID>, deniedTo userID: UserID) async throws(StoreError) -> Set<EmojiID> {
        Set(try await database.run(Statement(Queries.deniedEmojis, [.ids(ids), .id(userID)])).first?.ids(0) ?? [])
    }

    private static func clamp(_ limit: Int) -> Int { max(0, min(limit, pageLimit)) }

    enum Queries {
        // No join: without statistics, as after a restore, Postgres would read every guild for every user.
        static let guildIDs = PreparedQuery.forEach(
            "memberships.guildIDs", order: 1, [],
            """
            SELECT m.guild_id FROM members m
            WHERE m.user_id = wanted.id AND (SELECT g.deleted_at IS NULL FROM guilds g WHERE g.id = m.guild_id)
            ORDER BY m.guild_id
            """)

        static let commonestGuilds = PreparedQuery(
            "memberships.commonestGuilds",
            """
            SELECT DISTINCT ON (u.id) u.id, m.guild_id
            FROM unnest($1) u(id), LATERAL (SELECT guild_id FROM members WHERE user_id = u.id LIMIT \(personLimit)) m
            ORDER BY u.id, count(*) OVER (PARTITION BY m.guild_id) DESC, m.guild_id
            """, [.int8Array], repeatable: true)

        static let reserve = PreparedQuery(
            "memberships.reserve", "SELECT reserve_guild($1, $2, $3)", [.int8, .int8, .int4], repeatable: true)

        static let restricting = PreparedQuery(
            "memberships.restricting",
            """
            SELECT guild_id FROM overwrites WHERE target_id = $1 AND target_kind = 1
            UNION SELECT guild_id FROM absent_mutes WHERE user_id = $1
            """, [.int8])

        static let suspending = PreparedQuery(
            "memberships.suspending", "SELECT guild_id FROM suspended_bots WHERE bot_id = $1", [.int8])

        static let guildsForward = PreparedQuery(
            "memberships.guildsForward",
            """
            SELECT \(Guild.columns) FROM members m JOIN guilds g ON g.id = m.guild_id AND g.deleted_at IS NULL
            WHERE m.user_id = $1 AND m.guild_id > $2 AND m.guild_id < $3 ORDER BY m.guild_id LIMIT $4
            """, [.int8, .int8, .int8, .int4])

        static let guildsBackward = PreparedQuery(
            "memberships.guildsBackward",
            """
            SELECT \(Guild.columns) FROM members m JOIN guilds g ON g.id = m.guild_id AND g.deleted_at IS NULL
            WHERE m.user_id = $1 AND m.guild_id > $2 AND m.guild_id < $3 ORDER BY m.guild_id DESC LIMIT $4
            """, [.int8, .int8, .int8, .int4])

        static let mutualGuilds = PreparedQuery(
            "memberships.mutualGuilds",
            """
            SELECT o.guild_id, o.nick FROM members m JOIN members o ON o.guild_id = m.guild_id AND o.user_id = $2
                JOIN guilds g ON g.id = m.guild_id AND g.deleted_at IS NULL
            WHERE m.user_id = $1 ORDER BY m.guild_id LIMIT $3
            """, [.int8, .int8, .int4])

        static let emoji = PreparedQuery(
            "memberships.emoji",
            """
            SELECT \(GuildEmoji.columns) FROM members m JOIN emojis e ON e.guild_id = m.guild_id AND e.id = $1
            WHERE m.user_id = $2 AND \(GuildEmoji.usableCondition)
                AND (SELECT deleted_at IS NULL FROM guilds WHERE id = m.guild_id) LIMIT 1
            """, [.int8, .int8])

        static let deniedEmojis = PreparedQuery(
            "memberships.deniedEmojis",
            """
            SELECT ARRAY(
                SELECT e.id FROM emojis e WHERE e.id = ANY ($1) AND e.roles <> '{}' AND NOT EXISTS (
                    SELECT FROM members m WHERE m.guild_id = e.guild_id AND m.user_id = $2 AND \(GuildEmoji.usableCondition))
                UNION ALL SELECT id FROM application_emojis WHERE id = ANY ($1) AND application_id <> $2)
            """, [.int8Array, .int8])
    }
}
