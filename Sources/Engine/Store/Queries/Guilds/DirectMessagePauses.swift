import FluxCore

/// Reads which guilds have paused the direct messages between two people.
public struct DirectMessagePauses: Sendable {
    /// How many of a conversation's newest messages are searched for the recipient's.
    private static let lookBack = 100

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The recipient's guilds whose pause applies to this sender, or whose rules the sender has yet to accept. Neither protects a bot,
    /// or applies where one of the two moderates the guild.
    public func guildIDs(of recipientID: UserID, pausedFor senderID: UserID, at now: Timestamp) async throws(StoreError)
        -> Set<GuildID>
    {
        let moderating = Int64(bitPattern: Permissions.moderating.union(.administrator).rawValue)
        let statement = Statement(Queries.paused, [.id(recipientID), .id(senderID), .timestamp(now), .int(moderating)])
        return Set(try await database.run(statement).first?.ids(0) ?? [])
    }

    /// Whether the user wrote one of the conversation's newest messages.
    public func hasWritten(_ userID: UserID, in channelID: ChannelID) async throws(StoreError) -> Bool {
        try await !database.run(Statement(Queries.hasWritten, [.id(channelID), .id(userID)])).isEmpty
    }

    enum Queries {
        static let paused = PreparedQuery(
            "directMessagePauses.paused",
            """
            SELECT ARRAY(
                SELECT m.guild_id FROM members m CROSS JOIN LATERAL (
                    SELECT owner_id FROM guilds WHERE id = m.guild_id AND deleted_at IS NULL AND (dms_disabled_until > $3
                        OR (SELECT pending FROM members WHERE guild_id = m.guild_id AND user_id = $2)) OFFSET 0) g
                WHERE m.user_id = $1 AND g.owner_id NOT IN ($1, $2)
                    AND NOT EXISTS (SELECT FROM users WHERE id = $1 AND is_bot)
                    AND NOT EXISTS (
                        SELECT FROM members o JOIN roles r ON r.guild_id = o.guild_id AND r.id = ANY (o.roles || o.guild_id)
                        WHERE o.guild_id = m.guild_id AND o.user_id IN ($1, $2) AND r.permissions & $4 <> 0))
            """, [.int8, .int8, .timestamptz, .int8])

        static let hasWritten = PreparedQuery(
            "directMessagePauses.hasWritten",
            """
            SELECT 1 FROM (SELECT author_id FROM messages WHERE channel_id = $1 AND \(MessageSpans.bound(in: "$1"))
                ORDER BY id DESC LIMIT \(lookBack)) newest
            WHERE author_id = $2 LIMIT 1
            """, [.int8, .int8])
    }
}
