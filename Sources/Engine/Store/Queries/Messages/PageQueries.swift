import FluxCore

/// The statements that read messages together with what they show. In each, $1 is the channel and $4 the budget of bytes.
///
/// Postgres spends more on setting up a scan of each partition than on the rows. So a scan whose range depends on the page is in a
/// function of the schema, where that range is a parameter.
enum PageQueries {
    /// A page's one row about itself.
    struct Summary {
        let ids: [MessageID]
        /// The quotes that were looked for.
        let targets: [MessageID]
        let fits: Bool
        let hasCounts: Bool
        let epoch: Epoch?
    }

    static let summary = Columns<Summary> { row in
        Summary(
            ids: row["coalesce(s.ids, '{}')"], targets: row["coalesce(s.targets, '{}')"], fits: row["s.fits"],
            hasCounts: row["s.has_counts"], epoch: row["s.epoch"])
    }

    /// Most pages lie within their cursor's partition. Without parallel workers, the function runs only if that has too few.
    static let before = page(
        "pages.before",
        """
        (SELECT * FROM messages WHERE channel_id = $1 AND id < $2 AND id >= $2 >> 54 << 54 AND deleted_seq IS NULL ORDER BY id DESC LIMIT $3)
        UNION ALL SELECT * FROM messages_before($1, $2 >> 54 << 54, $3) LIMIT $3
        """)

    static let from = page("pages.from", "SELECT * \(Messages.Queries.scan(isAscending: true))")

    /// $2 is the cursor, $3 the limit, $5 the viewer and $6 the slot. The users $7 are left out.
    private static func page(_ name: String, _ rows: String) -> PreparedQuery {
        let tables =
            "shown m, users u, summary s, reactions_between(0, 0, 0, 0) c, (SELECT *, counts AS own FROM polls) p"
        return PreparedQuery(
            name,
            """
            WITH page AS (\(rows)),
            totals AS (
                SELECT array_agg(id) AS ids, min(id) AS lowest, max(id) AS highest, \(size) AS size,
                    array_agg(\(quotedID)) FILTER (WHERE \(isSmallReply)) AS targets
                FROM page),
            quotes AS (SELECT * FROM messages_by_id($1, (SELECT targets FROM totals))),
            summary AS (
                SELECT *, size + (SELECT \(size) FROM quotes) <= $4 AS fits, \(Backfill.reactionCounts.hasPassed("$1")) AS has_counts,
                    (SELECT epoch FROM leases WHERE slot = $6) AS epoch
                FROM totals),
            shown AS NOT MATERIALIZED (SELECT *, false AS is_quote FROM page UNION ALL SELECT *, true FROM quotes)
            \(UnionRows.sql(pageParts, typedBy: tables))
            """, [.int8, .int8, .int4, .int8, .int8, .int4, .int8Array])
    }

    static let pageParts: [UnionRows.Part] = [
        messages, users("ARRAY(SELECT id FROM (\(named)) n WHERE id <> ALL ($7))"),
        .init(columns: summary.names, source: "FROM summary s"),
        .init(
            columns: ["c.seq"] + MessageReactions.countColumns.names,
            source: "FROM summary s, reactions_between($1, s.lowest, s.highest, $5) c"),
        .init(
            columns: ["p.message_id", "p.counts", "coalesce(p.own, '{}')"],
            source: """
                FROM summary s, LATERAL (
                    SELECT message_id, counts, (SELECT answers FROM poll_votes WHERE channel_id = $1 AND message_id = p.message_id AND user_id = $5) AS own
                    FROM polls p WHERE channel_id = $1 AND message_id BETWEEN s.lowest AND s.highest OFFSET 0) p
                """),
    ]

    /// The messages $2 with their users, and the users $3.
    static let quotes = PreparedQuery(
        "pages.quotes",
        """
        WITH shown AS (SELECT *, true AS is_quote FROM messages_by_id($1, nullif($2, '{}'))),
        summary AS (SELECT \(size) <= $4 AS fits FROM shown)
        \(UnionRows.sql(quoteParts, typedBy: "shown m, users u, summary s"))
        """, [.int8, .int8Array, .int8Array, .int8])

    static let quoteParts: [UnionRows.Part] = [
        messages, users("ARRAY(\(named)) || $3"), .init(columns: ["s.fits"], source: "FROM summary s"),
    ]

    private static let messages = UnionRows.Part(
        columns: MessageColumns.columns.names + ["m.is_quote"], source: "FROM shown m WHERE (SELECT fits FROM summary)")

    private static func users(_ ids: String) -> UnionRows.Part {
        .init(columns: User.columns.names, source: "FROM users u WHERE u.id = ANY (\(ids))")
    }

    private static let named = "SELECT unnest(author_id || mentions) AS id FROM shown"

    /// The sum of `Messages.size`. It reads no large value.
    private static let size = "coalesce(sum(octet_length(content) + coalesce(octet_length(extras), 0)), 0)"

    /// The budget is not checked yet, so large extras are not searched.
    private static let isSmallReply = "kind = \(MessageKind.reply.rawValue) AND octet_length(extras) <= 16384"

    /// The id in `"reference":{"type":0,"channel":"1","message":"2"`. No text makes it fail, and `HistoryPage` checks the result.
    private static let quotedID = """
        least(substring(split_part(encode(substr(extras, position('"reference":{' IN extras), 90), 'escape'), '"', 12)
            FROM '^[0-9]+$')::numeric, \(Int64.max))::bigint
        """
}
