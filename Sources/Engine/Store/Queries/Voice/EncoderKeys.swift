import FluxCore

/// The stream keys, one for each login that has asked for one. Triggers delete a key when its login ends, and when its owner
/// is timed out in the guild of its call or is a member no longer.
package struct EncoderKeys: Sendable {
    package struct Key: Sendable {
        package var loginID: LoginID
        package var userID: UserID
        /// The call for which it was last shown.
        package var channelID: ChannelID

        package init(loginID: LoginID, userID: UserID, channelID: ChannelID) {
            (self.loginID, self.userID, self.channelID) = (loginID, userID, channelID)
        }
    }

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// - Parameter digest: the SHA-256 of a token.
    package func find(_ digest: [UInt8]) async throws(StoreError) -> Key? {
        guard let row = try await database.run(Statement(Queries.find, [.bytes(digest)])).first else { return nil }
        return Key(loginID: try row.id(0), userID: try row.id(1), channelID: try row.id(2))
    }

    /// Points a login's key at a call, and returns its token. That is `new` if it had none, or with `replacing`.
    /// Nil if the person has left the guild meanwhile.
    package func show(_ key: Key, in guildID: GuildID?, new: (token: String, digest: [UInt8]), replacing: Bool)
        async throws(StoreError) -> String?
    {
        let values: [SQLValue] = [
            .id(key.loginID), .id(key.userID), .bytes(new.digest), .secret(new.token, in: .streamKey),
            .id(key.channelID), .id(guildID), .bool(replacing),
        ]
        let answers = try await database.transaction([
            .lockUserRow(key.userID, requiring: key.loginID), Statement(Queries.show, values),
        ])
        return try answers[1].first?.secretText(0, of: .streamKey)
    }

    enum Queries {
        static let find = PreparedQuery(
            "streamKeys.find",
            """
            SELECT login_id, k.user_id, channel_id FROM stream_keys k JOIN logins l ON l.id = login_id
            WHERE digest = $1 AND l.ended_at IS NULL
            """, [.bytea])
        static let show = PreparedQuery(
            "streamKeys.show",
            """
            INSERT INTO stream_keys AS k (login_id, user_id, digest, token, channel_id, guild_id)
            SELECT $1, $2, $3, $4, $5, $6
            WHERE $6 IS NULL OR EXISTS (SELECT FROM members WHERE guild_id = $6 AND user_id = $2)
            ON CONFLICT (login_id) DO UPDATE SET channel_id = $5, guild_id = $6,
                digest = CASE WHEN $7 THEN $3 ELSE k.digest END, token = CASE WHEN $7 THEN $4 ELSE k.token END
            RETURNING token
            """, [.int8, .int8, .bytea, .text, .int8, .int8, .bool])
        static let remove = PreparedQuery(
            "streamKeys.remove", "DELETE FROM stream_keys WHERE user_id = $1", [.int8], repeatable: true)
    }
}
