import FluxCore

extension Statement {
    /// Removes what belongs to a person alone and ends their logins. The account itself, memberships and messages are not touched; nor is
    /// what others keep about the person.
    public static func forgetPerson(_ userID: UserID) -> Statement { Statement(forgetPersonQuery, [.id(userID)]) }

    /// Replaces a deleted account in the rows that expire by themselves: `last_seen`, interactions, ephemeral messages and commands'
    /// replies. It reads these tables whole, so it is not for a lane.
    public static func forgetRecentCopies(of userID: UserID) -> Statement {
        Statement(forgetRecentCopiesQuery, [.id(userID)])
    }

    private static let forgetRecentCopiesQuery = PreparedQuery(
        "users.forgetRecentCopies",
        """
        WITH person AS (
            SELECT id::text AS key, username, convert_to('"id":"' || id || '"', 'UTF8') AS mark FROM users WHERE id = $1
        ), seen AS (
            DELETE FROM last_seen WHERE user_id = $1
        ), interactions AS (
            UPDATE interactions SET metadata = blank_users(metadata, key, username) FROM person
            WHERE position(mark IN metadata) > 0
        ), ephemeral AS (
            UPDATE ephemeral_messages SET content = blank_users(content, key, username) FROM person
            WHERE position(mark IN content) > 0
        )
        UPDATE performed_commands SET body = blank_users(body, key, username) FROM person WHERE position(mark IN body) > 0
        """, [.int8], repeatable: true)

    // Receipts are found by their channels.
    private static let forgetPersonQuery = PreparedQuery(
        "users.forgetPerson",
        """
        WITH passwords AS (DELETE FROM passwords WHERE user_id = $1),
            logins AS (UPDATE logins SET ended_at = now() WHERE user_id = $1 AND ended_at IS NULL),
            factor AS (DELETE FROM second_factors WHERE user_id = $1),
            factor_flag AS (UPDATE users SET mfa_enabled = false WHERE id = $1),
            identities AS (DELETE FROM identities WHERE user_id = $1),
            claims AS (UPDATE imported_authors SET is_forgotten = true WHERE claimed_by = $1),
            calendar AS (DELETE FROM calendar_feeds WHERE user_id = $1),
            nicknames AS (DELETE FROM lost_nicknames WHERE user_id = $1),
            email AS (DELETE FROM verified_emails WHERE user_id = $1),
            tickets AS (DELETE FROM account_tickets WHERE holder = $1::text),
            relationships AS (DELETE FROM relationships WHERE user_id = $1),
            settings AS (DELETE FROM user_settings WHERE user_id = $1),
            read_states AS (DELETE FROM read_states WHERE user_id = $1),
            receipts AS (
                DELETE FROM receipts WHERE user_id = $1
                    AND channel_id = ANY (ARRAY(SELECT channel_id FROM dm_members WHERE user_id = $1))
            )
        DELETE FROM dm_members WHERE user_id = $1
        """, [.int8])
}
