import FluxCore

/// Reads what accounts sponsor, and the work that a lock, a deletion or a suspension leaves. The guild decides (`SponsorReview`).
package struct Sponsorships: Sendable {
    /// An account that was locked, unlocked or deleted, or whose timeout ends, as a guild has yet to learn of it.
    package struct Review: Sendable, Equatable {
        package let userID: UserID
        /// Also true of a deleted account.
        package let isLocked: Bool
        /// Set by the upgrade, which suspends what belongs to people who are banned already.
        package let checksBan: Bool
        let revision: Int64

        package init(userID: UserID, isLocked: Bool, checksBan: Bool = false, revision: Int64 = 0) {
            (self.userID, self.isLocked, self.checksBan, self.revision) = (userID, isLocked, checksBan, revision)
        }
    }

    /// A webhook's token or a plugin's address that people could read before they lost that right.
    package struct ExposedSecret: Sendable {
        /// The webhook's id, or the plugin's.
        package let id: String
        package let name: String
        /// Nil for a plugin.
        package let channelID: ChannelID?
        package let readerIDs: [UserID]
        /// Those of the readers whose account is locked.
        package let lockedIDs: [UserID]
    }

    /// A message to a guild's owner that waits to be sent.
    package struct Notice: Sendable {
        package let id: Snowflake
        /// Nil if the guild is deleted, or a bot owns it.
        package let ownerID: UserID?
        package let guildName: String
    }

    /// The bots of one developer in the guilds of one owner.
    package struct HostedBots: Sendable {
        package let ownerID: UserID
        /// The first five, each as "BOT in GUILD".
        package let names: [String]
        package let count: Int
    }

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// How many working things of each type these accounts sponsor in each guild.
    package func counts(of userIDs: [UserID]) async throws(StoreError) -> [JSON] {
        try await database.listing(Queries.counts, [.ids(userIDs)])
    }

    /// Where an account's bots work or are suspended, by the person who owns those guilds.
    package func hostedBots(of userID: UserID) async throws(StoreError) -> [HostedBots] {
        try await database.run(Statement(Queries.hosted, [.id(userID)])).map { row throws(StoreError) in
            HostedBots(ownerID: try row.id(0), names: try row.texts(1), count: Int(try row.int(2)))
        }
    }

    package func template(of guildID: GuildID) async throws(StoreError) -> Sponsored? {
        guard let row = try await database.run(Statement(Queries.template, [.id(guildID)])).first else { return nil }
        return try Self.read(row)
    }

    /// Without suspended webhooks, whose tokens open nothing.
    package func exposedSecrets(in guildID: GuildID) async throws(StoreError) -> [ExposedSecret] {
        try await database.run(Statement(Queries.exposed, [.id(guildID)])).map { row throws(StoreError) in
            ExposedSecret(
                id: try row.text(0), name: try row.text(1), channelID: try row.optionalID(2), readerIDs: try row.ids(3),
                lockedIDs: try row.ids(4))
        }
    }

    /// The guilds that have yet to review an account.
    package func guilds(reviewing userID: UserID) async throws(StoreError) -> [GuildID] {
        try await database.run(Statement(Queries.reviewing, [.id(userID)])).first?.ids(0) ?? []
    }

    /// Nil if the guild has done it.
    package func review(of userID: UserID, in guildID: GuildID) async throws(StoreError) -> Review? {
        guard let row = try await database.run(Statement(Queries.review, [.id(guildID), .id(userID)])).first else {
            return nil
        }
        return Review(userID: userID, isLocked: try row.bool(0), checksBan: try row.bool(1), revision: try row.int(2))
    }

    /// For a guild that is gone.
    package func dropReview(of userID: UserID, in guildID: GuildID) async throws(StoreError) {
        try await database.run(Statement(Queries.endReview, [.id(guildID), .id(userID), .null]))
    }

    package func notice(for guildID: GuildID) async throws(StoreError) -> Notice? {
        guard let row = try await database.run(Statement(Queries.notice, [.id(guildID)])).first else { return nil }
        return Notice(id: try row.id(0), ownerID: try row.optionalID(1), guildName: try row.text(2))
    }

    /// A notice that has been renewed meanwhile stays due.
    package func end(_ notice: Notice, for guildID: GuildID) async throws(StoreError) {
        try await database.run(Statement(Queries.endNotice, [.id(guildID), .id(notice.id)]))
    }

    /// Reads a row of `ofGuild`.
    static func read(_ row: Row) throws(StoreError) -> Sponsored {
        let id: Sponsored.ID =
            switch Sponsored.Kind(rawValue: try row.text(0)) {
            case .bot?: .bot(try row.id(1))
            case .webhook?: .webhook(try row.id(1))
            case .template?: .template
            case .invite?, nil: throw .corrupt("sponsored item")
            }
        var item = Sponsored(id, sponsorID: try row.id(2), channelID: try row.optionalID(3))
        guard try !row.isNull(4) else { return item }
        item.suspension = Suspension(json: try row.parsed(4))
        if id.kind == .bot {
            item.former = Sponsored.FormerMember(
                user: try User.columns.read(row, from: 8), roles: try row.ids(5), nick: try row.optionalText(6),
                joinedAt: try row.timestamp(7))
        }
        return item
    }

    /// All of the guild `wanted.id` but its invites, which are read by themselves.
    static let ofGuild = """
        SELECT i.type, i.id, i.sponsor_id, i.channel_id, i.suspension, b.roles, b.nick, b.joined_at, \(User.columns) FROM sponsored_items i
            LEFT JOIN suspended_bots b ON b.guild_id = i.guild_id AND b.bot_id = i.id
            LEFT JOIN LATERAL (SELECT * FROM users WHERE id = b.bot_id OFFSET 0) u ON true
        WHERE i.guild_id = wanted.id AND i.type <> 'invite'
        """

    enum Queries {
        static let counts = PreparedQuery(
            "sponsorships.counts",
            """
            SELECT g.id AS guild_id, g.name AS guild_name, i.type, count(*)::integer AS count
            FROM sponsored_items i JOIN guilds g ON g.id = i.guild_id AND g.deleted_at IS NULL
            WHERE i.sponsor_id = ANY ($1) AND i.suspension IS NULL GROUP BY g.id, i.type ORDER BY g.id, i.type LIMIT 1000
            """, [.int8Array])
        static let hosted = PreparedQuery(
            "sponsorships.hosted",
            """
            SELECT g.owner_id, (array_agg(b.username || ' in ' || g.name ORDER BY g.id, b.id))[:5], count(*)
            FROM sponsored_items i JOIN guilds g ON g.id = i.guild_id AND g.deleted_at IS NULL
                JOIN users b ON b.id = i.id JOIN users o ON o.id = g.owner_id AND NOT o.is_bot
            WHERE i.sponsor_id = $1 AND i.type = 'bot' GROUP BY g.owner_id
            """, [.int8])
        static let template = PreparedQuery(
            "sponsorships.template",
            "SELECT type, id, sponsor_id, channel_id, suspension FROM sponsored_items WHERE guild_id = $1 AND type = 'template'",
            [.int8])
        static let exposed = PreparedQuery(
            "sponsorships.exposed",
            """
            SELECT s.*, ARRAY(SELECT user_id FROM account_locks WHERE user_id = ANY (s.exposed_to)) FROM (
                SELECT id::text, name, channel_id, exposed_to FROM webhooks WHERE guild_id = $1 AND suspension IS NULL
                UNION ALL SELECT plugin_id, plugin_id, NULL, exposed_to FROM plugin_addresses WHERE guild_id = $1) s
            WHERE s.exposed_to <> '{}' ORDER BY 3, 1
            """, [.int8])
        static let reviewing = PreparedQuery(
            "sponsorReviews.guilds", "SELECT ARRAY(SELECT guild_id FROM sponsor_reviews WHERE user_id = $1)", [.int8])
        // A row that only the upgrade has written does not act on an earlier lock or deletion.
        static let review = PreparedQuery(
            "sponsorReviews.find",
            """
            SELECT (revision > 0 OR NOT checks_ban) AND (EXISTS (SELECT FROM account_locks WHERE user_id = $2)
                    OR EXISTS (SELECT FROM users WHERE id = $2 AND is_deleted_person(is_bot, username))), checks_ban, revision
            FROM sponsor_reviews WHERE guild_id = $1 AND user_id = $2
            """, [.int8, .int8])
        static let endReview = PreparedQuery(
            "sponsorReviews.end",
            """
            DELETE FROM sponsor_reviews WHERE guild_id = $1 AND user_id = $2 AND revision = coalesce($3, revision)
                AND (SELECT is_kept FROM guilds WHERE id = $1) IS NOT TRUE
            """,
            [.int8, .int8, .int8], repeatable: true)
        static let notice = PreparedQuery(
            "suspensionNotices.find",
            """
            SELECT n.id, (SELECT id FROM users WHERE id = g.owner_id AND NOT is_bot AND g.deleted_at IS NULL), g.name
            FROM suspension_notices n JOIN guilds g ON g.id = n.guild_id WHERE n.guild_id = $1
            """, [.int8])
        static let endNotice = PreparedQuery(
            "suspensionNotices.end", "DELETE FROM suspension_notices WHERE guild_id = $1 AND id = $2", [.int8, .int8],
            repeatable: true)
    }
}

extension DueTable {
    /// Its keys are the guild and the account.
    package static let sponsorReviews = DueTable("sponsor_reviews", keys: ["guild_id", "user_id"])
    package static let suspensionNotices = DueTable("suspension_notices", keys: ["guild_id"])
}
