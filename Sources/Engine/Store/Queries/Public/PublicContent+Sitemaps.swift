import FluxCore

extension PublicContent {
    /// The posts or announcements in one sitemap.
    package static let sitemapLength = 1_000

    /// One sitemap of a channel, by the id after which it begins; 0 for the first.
    package struct Sitemap: Sendable {
        package var guildID: GuildID
        package var channelID: ChannelID
        package var afterID: Snowflake
    }

    /// The sitemaps of all public channels, up to the 50,000 that an index may list.
    package func sitemaps() async throws(StoreError) -> [Sitemap] {
        try await database.run(Statement(Self.sitemaps)).map { row throws(StoreError) in
            Sitemap(guildID: try row.id(0), channelID: try row.id(1), afterID: try row.id(2))
        }
    }

    /// The oldest first.
    package func sitemap(of channel: PublicChannel, after: Snowflake) async throws(StoreError) -> [SitemapEntry] {
        let query = channel.isForum ? Self.postEntries : Self.announcementEntries
        return try await database.run(Statement(query, [.id(channel.id), .id(max(after, channel.afterID))])).map {
            row throws(StoreError) in
            let (id, newest) = (try row.id(0), try row.optionalID(2))
            return SitemapEntry(
                id: id, text: try row.text(1), modifiedAt: try row.optionalTimestamp(3) ?? (newest ?? id).timestamp)
        }
    }

    // A further sitemap begins after every 1,000th entry that has a successor.
    private static let sitemaps = PreparedQuery(
        "publicContent.sitemaps",
        """
        SELECT g.id, c.id, start.id FROM \(Queries.published) CROSS JOIN LATERAL (
            SELECT 0::bigint AS id UNION ALL
            SELECT former FROM (
                SELECT lag(id) OVER (ORDER BY id) AS former, row_number() OVER (ORDER BY id) AS place FROM (
                    SELECT id FROM posts WHERE forum_id = c.id AND id > \(Queries.afterID) UNION ALL
                    SELECT id FROM messages m WHERE channel_id = c.id AND id > \(Queries.afterID) AND \(Queries.isShown)
                ) entries
            ) numbered WHERE place % \(sitemapLength) = 1 AND former IS NOT NULL
        ) start ORDER BY 2, 3 LIMIT 50000
        """)

    private static let postEntries = PreparedQuery(
        "publicContent.postEntries",
        """
        SELECT t.id, \(Queries.title),
            (SELECT id FROM messages WHERE channel_id = t.id AND id > t.id ORDER BY id DESC LIMIT 1), NULL::timestamptz
        FROM posts t WHERE t.forum_id = $1 AND t.id > $2 ORDER BY t.id LIMIT \(sitemapLength)
        """, [.int8, .int8])

    private static let announcementEntries = PreparedQuery(
        "publicContent.announcementEntries",
        """
        SELECT m.id, left(m.content, \(SitemapEntry.textLength)), NULL::bigint, m.edited_at FROM messages m
        WHERE m.channel_id = $1 AND m.id > $2 AND \(Queries.isShown) ORDER BY m.id LIMIT \(sitemapLength)
        """, [.int8, .int8])
}
