import FluxCore

/// Passes a placeholder's messages and reactions in one guild to the account that claimed it. Every step may be repeated.
///
/// It writes past the lanes, which never change a message's author.
public struct AuthorMove: Sendable {
    public let placeholder: UserID
    public let claimant: UserID
    public let channels: [ChannelID]
    private let guild: GuildID
    private let database: Database

    /// The next move to make; nil if there is none, or if `node` does not own slot 0, whose owner makes them.
    public static func next(for node: UInt16, in database: Database) async throws(StoreError) -> AuthorMove? {
        guard let row = try await database.run(Statement(nextQuery, [.int(node)])).first else { return nil }
        return AuthorMove(
            placeholder: try row.id(0), claimant: try row.id(1), channels: try row.ids(2), guild: try row.id(3),
            database: database)
    }

    /// Goes through one channel, 5,000 messages a transaction. Returns whether either of the two has written there.
    public func run(in channel: ChannelID) async throws(StoreError) -> Bool {
        var (last, hasWritten) = (MessageID(0), false)
        while !Task.isCancelled {
            let answers = try await database.transaction([
                Statement(MessageSearch.settings), Statement(Self.overtakeIndexing, [.id(channel)]),
                Statement(
                    Self.moveQuery,
                    [
                        .id(channel), .id(last), .id(placeholder), .id(claimant),
                        .text(SearchTerms.Tag.author(placeholder)), .text(SearchTerms.Tag.author(claimant)),
                        .text(SearchFilter.repliesToUser(placeholder).term),
                        .text(SearchFilter.repliesToUser(claimant).term),
                    ]),
            ])
            guard let row = answers[2].first, let end = try row.optionalID(0) else { return hasWritten }
            last = end
            if try row.bool(1) { hasWritten = true }
        }
        throw .closed
    }

    public func finish() async throws(StoreError) {
        try await database.run(Statement(Self.finishQuery, [.id(guild), .id(placeholder)]))
    }

    private static let nextQuery = PreparedQuery(
        "authorMove.next",
        """
        SELECT user_id, claimed_by, ARRAY(SELECT id FROM channels WHERE guild_id = a.guild_id AND deleted_at IS NULL), guild_id
        FROM imported_authors a WHERE is_moving AND EXISTS (SELECT FROM leases WHERE slot = 0 AND node = $1) LIMIT 1
        """, [.int2])

    // A step of the search index that has read the former author must not write.
    private static let overtakeIndexing = PreparedQuery(
        "authorMove.overtakeIndexing",
        """
        INSERT INTO search_cursors AS s (channel_id, message_id, log_seq, version, is_built) VALUES ($1, 0, 0, 1, false)
        ON CONFLICT (channel_id) DO UPDATE SET version = s.version + 1, forms_version = s.forms_version + 1,
            tags_version = s.tags_version + 1
        """, [.int8])

    private static let moveQuery = PreparedQuery(
        "authorMove.move",
        """
        WITH piece AS (
            SELECT max(id) AS last, bool_or(author_id IN ($3, $4)) AS has_written,
                array_agg(id) FILTER (WHERE author_id = $3) AS ids
            FROM (SELECT id, author_id FROM messages WHERE channel_id = $1 AND id > $2 ORDER BY id LIMIT 5000) m
        ), moved AS (
            UPDATE messages SET author_id = $4 WHERE channel_id = $1 AND id = ANY ((SELECT ids FROM piece)::bigint[])
        ), indexed AS (
            UPDATE search_entries SET terms = ts_delete(terms, ARRAY[$5, $7])
                || CASE WHEN message_id = ANY ((SELECT ids FROM piece)::bigint[]) THEN $6 ELSE '' END::tsvector
                || CASE WHEN terms @@ $7::tsquery THEN $8 ELSE '' END::tsvector
            WHERE channel_id = $1 AND message_id > $2 AND message_id <= (SELECT last FROM piece)
                AND (message_id = ANY ((SELECT ids FROM piece)::bigint[]) OR terms @@ $7::tsquery)
        ), taken AS (
            DELETE FROM reactions
            WHERE channel_id = $1 AND message_id > $2 AND message_id <= (SELECT last FROM piece) AND user_id = $3 RETURNING *
        ), given AS (
            INSERT INTO reactions (channel_id, message_id, user_id, seq, emoji_animated, emoji)
            SELECT $1, message_id, $4, seq, emoji_animated, emoji FROM taken ON CONFLICT DO NOTHING
        )
        SELECT last, has_written FROM piece
        """, [.int8, .int8, .int8, .int8, .text, .text, .text, .text])

    private static let finishQuery = PreparedQuery(
        "authorMove.finish", "UPDATE imported_authors SET is_moving = false WHERE guild_id = $1 AND user_id = $2",
        [.int8, .int8], repeatable: true)
}
