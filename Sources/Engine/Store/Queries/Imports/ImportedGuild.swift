import FluxCore

/// What an import has left to do in its guild.
package struct ImportedGuild: Sendable {
    /// Those without known permissions that nobody has reviewed.
    package let closedChannels: [ChannelID]
    /// @everyone is among them while it has the default permissions.
    package let blankRoles: [RoleID]
    package let bridgedChannels: [ChannelID]
    /// The Discord application whose sign-in proves people.
    package let clientID: ApplicationID?
    package let hasClaimed: Bool
    package let hasUnclaimed: Bool

    /// Nil unless the guild exists and came by an import.
    /// - Parameter reader: whom `hasClaimed` is about.
    package static func find(_ guild: GuildID, for reader: UserID? = nil, in database: Database)
        async throws(StoreError)
        -> ImportedGuild?
    {
        try await database.run(Statement(findQuery, [.id(guild), .id(reader)])).first.map(columns.read)
    }

    /// The text and announcement channels that came by an import.
    package static func bridgeableChannels(of guild: GuildID, in database: Database) async throws(StoreError)
        -> [ChannelID]
    {
        try await database.run(Statement(bridgeable, [.id(guild)])).first?.ids(0) ?? []
    }

    package static func markReviewed(_ guild: GuildID) -> Statement { Statement(review, [.id(guild)]) }

    package static func setClient(_ id: ApplicationID?, of guild: GuildID) -> Statement {
        Statement(setClient, [.id(guild), .id(id)])
    }

    static let columns = Columns<ImportedGuild> { row in
        let closed = "SELECT id FROM channels WHERE id = ANY (closed_channels) AND deleted_at IS NULL ORDER BY id"
        let authors = "imported_authors a JOIN users u ON u.id = a.user_id WHERE a.guild_id = $1"
        return ImportedGuild(
            closedChannels: row["ARRAY(\(closed))"],
            blankRoles: row["ARRAY(SELECT id FROM roles WHERE guild_id = $1 AND id = ANY (blank_roles) ORDER BY id)"],
            bridgedChannels: row["ARRAY(SELECT channel_id FROM bridged_channels WHERE guild_id = $1 ORDER BY 1)"],
            clientID: row["client_id"],
            hasClaimed: row["EXISTS (SELECT FROM imported_authors WHERE guild_id = $1 AND claimed_by = $2)"],
            hasUnclaimed: row["EXISTS (SELECT FROM \(authors) AND a.claimed_by IS NULL AND NOT u.is_bot)"])
    }

    static let findQuery = PreparedQuery(
        "importedGuild.find",
        """
        SELECT \(columns)
        FROM imports i JOIN guilds g ON g.id = i.guild_id AND g.deleted_at IS NULL WHERE i.guild_id = $1 AND fingerprint <> 0
        """, [.int8, .int8])

    private static let bridgeable = PreparedQuery(
        "importedGuild.bridgeable",
        """
        SELECT ARRAY(SELECT id FROM channels c WHERE guild_id = $1 AND NOT is_unloaded AND kind IN (0, 5) AND deleted_at IS NULL
            AND EXISTS (SELECT FROM imported_ids i WHERE i.guild_id = $1 AND i.kind = 1 AND i.id = c.id) ORDER BY id)
        """, [.int8])

    private static let review = PreparedQuery(
        "importedGuild.review", "UPDATE imports SET closed_channels = '{}', blank_roles = '{}' WHERE guild_id = $1",
        [.int8])

    private static let setClient = PreparedQuery(
        "importedGuild.setClient", "UPDATE imports SET client_id = $2 WHERE guild_id = $1", [.int8, .int8])
}
