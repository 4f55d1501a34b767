import FluxCore

/// Reads and purges the restorable guilds. Each is the item 0 of its own `deleted_items`.
package struct DeletedGuilds: Sendable {
    /// The members who do not return with a guild.
    package struct Absentees: Sendable {
        /// Their accounts are deleted.
        package var deleted: [UserID]
        /// They have reached their limit of guilds.
        package var atLimit: [UserID]
    }

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// The latest deletion first.
    package func list(ownedBy owner: UserID) async throws(StoreError) -> [JSON] {
        try await database.listing(Self.list, [.id(owner), .timestamp(database.purgeCutoff)])
    }

    /// Nil unless this person can restore the guild.
    package func absentees(of guild: GuildID, ownedBy owner: UserID) async throws(StoreError) -> Absentees? {
        let statement = Statement(Self.absentees, [.id(owner), .timestamp(database.purgeCutoff), .id(guild)])
        guard let row = try await database.run(statement, timeout: .seconds(30)).first else { return nil }
        return Absentees(deleted: try row.ids(0), atLimit: try row.ids(1))
    }

    /// Those of the members whose actors must hear of a change to the guild even if they are not loaded.
    ///
    /// Some close every new guild to DMs. The others may have a session whose relay has yet to load their actor after a node's death.
    /// Of a guild that is being purged, it is those with settings for it, which only their actors may remove.
    package func affected(by guild: GuildID, among members: [UserID]) async throws(StoreError) -> [UserID] {
        try await database.lookUp(Statement(Self.affectedMembers, [.id(guild), .ids(members)])).first?.ids(0) ?? []
    }

    /// Starts the guild's purge, and returns its owner. Nil if it was not restorable.
    /// - Parameter owner: nil for an administrator.
    package func purge(_ guild: GuildID, ownedBy owner: UserID?) async throws(StoreError) -> UserID? {
        try await database.run(Statement(Self.purge, [.id(guild), .id(owner)])).first?.id(0)
    }

    private static let isRestorable = "d.kind = 3 AND d.deleted_by = $1 AND d.purge_at > $2"

    private static let list = PreparedQuery(
        "deletedGuilds.list",
        """
        SELECT g.id, g.name, g.icon, (SELECT count(*) FROM members WHERE guild_id = g.id)::integer - cardinality(d.holders) AS member_count,
            d.deleted_at, d.purge_at
        FROM deleted_items d JOIN guilds g ON g.id = d.guild_id WHERE \(isRestorable) ORDER BY d.deleted_at DESC
        """, [.int8, .timestamptz])

    // Only the few who have that many rows are counted with a look at each guild.
    private static let absentees = PreparedQuery(
        "deletedGuilds.absentees",
        """
        SELECT d.holders, ARRAY(
            SELECT m.user_id FROM (
                SELECT user_id FROM members m WHERE guild_id = $3
                    AND (SELECT true FROM members WHERE user_id = m.user_id OFFSET \(Memberships.personLimit) LIMIT 1) OFFSET 0
            ) m CROSS JOIN LATERAL (
                SELECT count(*) AS held FROM members o
                WHERE o.user_id = m.user_id AND (SELECT deleted_at IS NULL FROM guilds WHERE id = o.guild_id)) others
            WHERE held >= \(Memberships.personLimit)
                AND (held >= \(Memberships.botLimit) OR NOT (SELECT is_bot FROM users WHERE id = m.user_id)))
        FROM deleted_items d WHERE d.guild_id = $3 AND d.id = 0 AND \(isRestorable)
        """, [.int8, .timestamptz, .int8])

    private static let affectedMembers = PreparedQuery(
        "deletedGuilds.affected",
        """
        SELECT ARRAY(SELECT member FROM unnest($2) AS member WHERE CASE WHEN g.deleted_at IS NOT NULL
            THEN NOT g.is_kept AND (SELECT true FROM user_guild_settings WHERE user_id = member AND guild_id = $1)
            ELSE (SELECT is_bot FROM users WHERE id = member)
            OR (SELECT seen_at > now() - interval '\(LastSeen.marginSeconds) seconds' FROM last_seen WHERE user_id = member)
            OR (SELECT position('"default_guilds_restricted":true' IN settings) > 0 FROM user_settings WHERE user_id = member) END)
        FROM guilds g WHERE id = $1
        """, [.int8, .int8Array])

    private static let purge = PreparedQuery(
        "deletedGuilds.purge",
        "DELETE FROM deleted_items WHERE guild_id = $1 AND id = 0 AND deleted_by = coalesce($2, deleted_by) RETURNING deleted_by",
        [.int8, .int8])

    // Locked accounts, expired messages, an undo and copies of changed announcements must not wait for the next look at them.
    fileprivate static let restore = PreparedQuery(
        "deletedGuilds.restore",
        """
        WITH reviews AS (UPDATE sponsor_reviews SET due = now() WHERE guild_id = $1),
            policies AS (UPDATE retentions SET due = now() WHERE guild_id = $1 AND due IS NOT NULL),
            undo AS (UPDATE undos SET due = now() WHERE guild_id = $1 AND due IS NOT NULL),
            copies AS (
                UPDATE crossposts SET is_changed = true, due = now() WHERE message_id = ANY (ARRAY(
                    SELECT source_id FROM crosspost_copies
                    WHERE channel_id = ANY (ARRAY(SELECT id FROM channels WHERE guild_id = $1 AND NOT is_unloaded)))))
        UPDATE guilds SET deleted_at = NULL WHERE id = $1
        """, [.int8])
}

extension Statement {
    /// Ends a guild's deletion, through the lane of its slot. It fails if the guild's purge has begun.
    package static func restoreGuild(_ id: GuildID) -> [Statement] {
        [takeDeletedItem(Snowflake(0), guildID: id), Statement(DeletedGuilds.restore, [.id(id)])]
    }
}
