import FluxCore

/// The stored facts that decide whether one person may write to another, all from one snapshot.
package struct DirectAccess: Sendable {
    /// Who writes to whom.
    package struct Pair: Hashable, Sendable {
        package let sender: UserID
        package let recipient: UserID

        package init(sender: UserID, recipient: UserID) {
            self.sender = sender
            self.recipient = recipient
        }
    }

    /// With the relationship only.
    package var contact = Contact()
    /// Whether the recipient is a bot whom the message would not reach, such as a plugin that is off.
    package var isUnreachable = false
    /// Whether the recipient's own record says so too. The remaining facts then do not matter and are not read.
    package var areFriends = false
    /// The recipient's settings.
    package var settings: [UInt8]?
    /// They are left out if nothing closes a guild to the sender, neither the settings nor a pause.
    package var mutualGuilds: [GuildID] = []
    /// The recipient's guilds that have paused DMs, or whose rules the sender has yet to accept. Neither protects a bot, or applies
    /// where one of the two moderates the guild.
    package var pausedGuilds: [GuildID] = []

    package init() {}
}

/// Reads who may write to whom.
package struct DirectAccessReads: Sendable {
    /// How many of a conversation's newest messages are searched for the recipient's.
    private static let lookBack = 100
    /// Long enough for a restart of Postgres, which a write would otherwise have waited out in its lane.
    private static let timeout = Duration.seconds(10)

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// The facts for each pair, in one statement.
    package func find(_ pairs: [DirectAccess.Pair], at now: Timestamp) async throws(StoreError)
        -> [DirectAccess.Pair: DirectAccess]
    {
        let moderating = Int64(bitPattern: Permissions.moderating.union(.administrator).rawValue)
        let statement = Statement(
            Queries.find, [.ids(pairs.map(\.sender)), .ids(pairs.map(\.recipient)), .timestamp(now), .int(moderating)])
        var found: [DirectAccess.Pair: DirectAccess] = [:]
        for row in try await database.lookUp([statement], timeout: Self.timeout)[0] {
            var access = DirectAccess()
            access.contact = try Contact(row, own: 2, theirs: 8)
            access.areFriends = try row.bool(3)
            access.isUnreachable = try row.bool(7)
            access.settings = try row.optionalBytes(4)
            (access.mutualGuilds, access.pausedGuilds) = (try row.ids(5), try row.ids(6))
            found[DirectAccess.Pair(sender: try row.id(0), recipient: try row.id(1))] = access
        }
        return found
    }

    /// Whether the user wrote one of the conversation's newest messages.
    package func hasWritten(_ userID: UserID, in channelID: ChannelID) async throws(StoreError) -> Bool {
        try await !database.run(Statement(Queries.hasWritten, [.id(channelID), .id(userID)])).isEmpty
    }

    enum Queries {
        private static let (friend, outgoing) = (Relationship.Kind.friend.rawValue, Relationship.Kind.outgoing.rawValue)

        /// Each row of a relationship follows the other one through the outbox, so both are read: the sender's may still say
        /// "outgoing" after the recipient has accepted, and the recipient's may still say "friend" after the sender has ended it.
        ///
        /// Guilds cost a lookup each, so they are read only if one may be closed: a setting's name contains "restricted", the sender
        /// is pending somewhere, or a guild of the recipient has a pause. `IS NOT NULL` tells the planner how rare pauses are.
        static let find = PreparedQuery(
            "directAccess.find",
            """
            SELECT p.sender, p.recipient, r.own, r.are_friends, u.settings, coalesce(s.mutual, '{}'), coalesce(s.paused, '{}'),
                CASE WHEN u.is_bot THEN refuses_direct_message(p.recipient, p.sender) ELSE false END, r.theirs
            FROM unnest($1, $2) p (sender, recipient)
            CROSS JOIN (
                SELECT ARRAY(SELECT id FROM guilds WHERE dms_disabled_until IS NOT NULL AND dms_disabled_until > $3)
                OFFSET 0) pausing (ids)
            CROSS JOIN LATERAL (
                SELECT own, theirs, theirs = \(friend) AND own IN (\(friend), \(outgoing)) AS are_friends
                FROM (SELECT
                    coalesce((SELECT kind FROM relationships WHERE user_id = p.sender AND other_id = p.recipient), 0) AS own,
                    coalesce((SELECT kind FROM relationships WHERE user_id = p.recipient AND other_id = p.sender), 0) AS theirs
                    OFFSET 0) kinds) r
            CROSS JOIN LATERAL (
                SELECT (SELECT is_bot FROM users WHERE id = p.recipient),
                    (SELECT settings FROM user_settings WHERE user_id = p.recipient AND NOT r.are_friends) OFFSET 0) u
            CROSS JOIN LATERAL (
                SELECT array_agg(m.guild_id) FILTER (WHERE m.pending IS NOT NULL) AS mutual,
                    array_agg(m.guild_id) FILTER (WHERE (m.is_pausing OR m.pending)
                        AND g.owner_id NOT IN (p.sender, p.recipient)
                        AND NOT EXISTS (
                            SELECT FROM members o JOIN roles ON roles.guild_id = o.guild_id AND roles.id = ANY (o.roles || o.guild_id)
                            WHERE o.guild_id = m.guild_id AND o.user_id IN (p.sender, p.recipient)
                                AND roles.permissions & $4 <> 0 OFFSET 0)) AS paused
                FROM (
                    SELECT guild_id, guild_id = ANY (pausing.ids) AS is_pausing,
                        (SELECT pending FROM members WHERE guild_id = theirs.guild_id AND user_id = p.sender)
                    FROM members theirs WHERE user_id = p.recipient OFFSET 0) m
                CROSS JOIN LATERAL (SELECT owner_id FROM guilds WHERE id = m.guild_id AND deleted_at IS NULL OFFSET 0) g
                WHERE (m.is_pausing OR m.pending IS NOT NULL) AND NOT r.are_friends AND NOT u.is_bot AND (
                    position('restricted' IN u.settings) > 0
                    OR EXISTS (SELECT FROM members WHERE user_id = p.sender AND pending OFFSET 0)
                    OR cardinality(pausing.ids) > 0 AND EXISTS (
                        SELECT FROM members WHERE user_id = p.recipient AND guild_id + 0 = ANY (pausing.ids) OFFSET 0))) s
            """, [.int8Array, .int8Array, .timestamptz, .int8])

        static let hasWritten = PreparedQuery(
            "directAccess.hasWritten",
            """
            SELECT 1 FROM (SELECT author_id FROM messages WHERE channel_id = $1 AND \(MessageSpans.bound(in: "$1"))
                ORDER BY id DESC LIMIT \(lookBack)) newest
            WHERE author_id = $2 LIMIT 1
            """, [.int8, .int8])
    }
}
