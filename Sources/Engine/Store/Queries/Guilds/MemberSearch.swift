import FluxCore

/// A moderator's search of a guild's members. It finds names by their bigrams, and no actor takes part.
///
/// A query of one character reads all of the guild's names, and the exact total costs time in proportion to the
/// matches.
package struct MemberSearch: Sendable {
    package enum Order: String, Sendable {
        case newest, oldest, account, name, invite
    }

    /// An invite by which members came.
    package struct Source: Sendable {
        package let code: String
        /// Nil if the invite no longer exists.
        package let channelID: ChannelID?
    }

    package struct Page: Sendable {
        package var members: [(found: GuildMember, source: Source?, leftAt: Timestamp?)] = []
        /// The matches on all pages; 0 beyond the last page.
        package var total = 0
    }

    private let guildID: GuildID
    package var order = Order.newest
    /// A member's id, or else a part of a name.
    package var text = ""
    package var roleID: RoleID?
    package var joinedAfter: Timestamp?
    package var createdAfter: Timestamp?
    package var invite: String?
    /// Also finds those who have left soon after joining, unless they are banned.
    package var includesFormer = false

    package init(in guildID: GuildID) { self.guildID = guildID }

    package func page(offset: Int, limit: Int, from database: Database) async throws(StoreError) -> Page {
        let oldest = Snowflake.lowest(atMilliseconds: createdAfter?.milliseconds ?? 0)
        let filters: [SQLValue] = [
            .id(roleID), .timestamp(joinedAfter), .id(oldest), .secret(invite, in: .memberInvite),
            .int(offset), .int(limit), .bool(includesFormer), .id(UserID(text)),
        ]
        let statement = Statement(query, [.id(guildID), .text(text)] + filters)
        let rows = try await database.replanned(statement).map(Self.columns.read)
        return Page(members: rows.map { ($0.member, $0.source, $0.leftAt) }, total: rows.first?.total ?? 0)
    }

    static let columns = Columns<(member: GuildMember, source: Source?, leftAt: Timestamp?, total: Int)> { row in
        let code: String? = row.secret("m.invite", .memberInvite)
        let channelID: ChannelID? = row["(SELECT channel_id FROM invites WHERE code = m.invite)"]
        let source = code.map { Source(code: $0, channelID: channelID) }
        return (row.read(GuildMember.columns), source, row["m.left_at"], row["(SELECT count(*) FROM found)"])
    }

    /// A text's matches are collected once. Without a text, the page is read in its order, and the count on its own.
    private var found: String {
        guard !text.isEmpty else { return "NOT MATERIALIZED (SELECT user_id, key, place, account FROM listed)" }
        let byName = "NOT EXISTS (SELECT FROM people WHERE guild_id = $1 AND user_id = $10)"
        return """
            MATERIALIZED (
                SELECT user_id, key, place, account FROM listed WHERE user_id = $10
                UNION ALL SELECT user_id, key, place, account FROM listed WHERE \(byName) AND \(Folded.indexedColumn("folded_names", contains: "$2"))
                UNION ALL SELECT user_id, key, place, account FROM listed WHERE \(byName) AND \(Folded.indexedColumn("folded_nick", contains: "$2"))
                    AND (\(Folded.column("folded_names", contains: "$2"))) IS NOT TRUE)
            """
    }

    /// Those who may be on the page. Nicknames and other names have an index each, so each kind gives its first ones.
    private var candidates: String {
        guard order == .name, text.isEmpty else { return "found" }
        let first = "ORDER BY key, user_id DESC LIMIT $7 + $8"
        return """
            ((SELECT user_id, folded_nick AS key, place, account FROM listed WHERE folded_nick IS NOT NULL \(first)) UNION ALL
                (SELECT user_id, folded_names AS key, place, account FROM listed
                    WHERE folded_nick IS NULL AND folded_names IS NOT NULL \(first))) named
            """
    }

    var query: PreparedQuery {
        let (key, direction) =
            switch order {
            case .newest: ("joined_at", "DESC")
            case .oldest: ("joined_at", "ASC")
            case .account: ("user_id", "DESC")
            case .invite: ("invite", "ASC")
            case .name: ("coalesce(folded_nick, folded_names)", "ASC")
            }
        // A row that the search has read is fetched again by its address, which takes a third of the buffers.
        let (account, accountKey) = text.isEmpty && order != .name ? ("user_id", "id") : ("users.ctid", "ctid")
        return PreparedQuery(
            "memberSearch.\(order.rawValue)\(text.isEmpty ? "" : ".text")",
            """
            WITH people AS NOT MATERIALIZED (
                SELECT ctid AS place, guild_id, user_id, joined_at, roles, bio, flags, deaf, mute, pending,
                    nick, avatar, banner, timed_out_until, invite, folded_nick, NULL::timestamptz AS left_at
                FROM members
                UNION ALL
                SELECT ctid, guild_id, user_id, joined_at, '{}', '', 0, false, false, false, NULL, NULL, NULL, NULL, NULL, NULL, left_at
                FROM former_members f
                WHERE $9 AND NOT EXISTS (SELECT FROM members WHERE guild_id = f.guild_id AND user_id = f.user_id OFFSET 0)
                    AND NOT EXISTS (SELECT FROM bans WHERE guild_id = f.guild_id AND user_id = f.user_id OFFSET 0)),
            listed AS NOT MATERIALIZED (
                SELECT user_id, \(key) AS key, place, \(account) AS account, folded_nick, folded_names
                FROM people LEFT JOIN users ON id = user_id
                WHERE guild_id = $1 AND user_id >= $5 AND ($3 IS NULL OR $3 = $1 OR $3 = ANY (roles))
                    AND ($4 IS NULL OR joined_at >= $4) AND ($6 IS NULL OR invite = $6)),
            found AS \(found)
            SELECT \(Self.columns) FROM (SELECT * FROM \(candidates) ORDER BY key \(direction), user_id DESC OFFSET $7 LIMIT $8) page
            CROSS JOIN LATERAL (SELECT * FROM people WHERE place = page.place AND guild_id = $1 AND user_id = page.user_id OFFSET 0) m
            CROSS JOIN LATERAL (SELECT * FROM users WHERE \(accountKey) = page.account OFFSET 0) u
            ORDER BY page.key \(direction), page.user_id DESC
            """, [.int8, .text, .int8, .timestamptz, .int8, .text, .int4, .int4, .bool, .int8])
    }
}
