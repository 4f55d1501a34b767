import FluxCore

/// Finds the Join invites that outlived their public page. Builds before schema 50 left them, and only the audit log names them.
package struct FormerJoinInvites: Sendable {
    private let database: Database

    package init(_ database: Database) { self.database = database }

    package func find() async throws(StoreError) -> [(code: String, guild: GuildID, owner: UserID)] {
        var found: [(code: String, guild: GuildID, owner: UserID)] = []
        for row in try await database.run(Statement(Self.published, [])) {
            let (guild, code): (GuildID, String) = (try row.id(0), try row.text(1))
            // Stored codes are sealed, so SQL cannot join them to the log.
            let statement = Statement(Self.owner, [.id(guild), .storedForms(of: code, in: .inviteCode)])
            if let owner = try await database.run(statement).first { found.append((code, guild, try owner.id(0))) }
        }
        return found
    }

    /// Action 11 is CHANNEL_UPDATE. The JSON may hold a NUL, which Postgres would refuse to parse.
    private static let published = PreparedQuery(
        "formerJoinInvites.published",
        """
        SELECT DISTINCT guild_id, code[1] FROM audit_entries, regexp_matches(body::text, ',"invite_code":"([^"]+)"', 'g') code
        WHERE action = 11
        """, [])

    private static let owner = PreparedQuery(
        "formerJoinInvites.owner",
        """
        SELECT g.owner_id FROM invites i JOIN guilds g ON g.id = i.guild_id AND g.deleted_at IS NULL
        WHERE i.guild_id = $1 AND i.code = ANY ($2)
            AND NOT EXISTS (SELECT FROM publications WHERE guild_id = $1 AND invite_code = ANY ($2))
        """, [.int8, .textArray])
}
