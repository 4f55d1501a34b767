import FluxCore

extension SearchStep {
    /// Messages older than this many seconds are not pushed.
    private static let pushSeconds: Int64 = 3_600

    /// Stores the hits of this step's messages in some channels, and removes those that an edit has ended. Nil if there is nothing to do.
    func keywordHits(of matcher: KeywordMatcher, in channels: Set<ChannelID>, at now: Timestamp) -> Statement? {
        guard !matcher.isEmpty else { return nil }
        let oldest = Mentions.oldest(at: now)
        let oldestPushed = Snowflake.lowest(atMilliseconds: now.adding(seconds: -Self.pushSeconds).milliseconds)
        var hits: [(key: Key, keyword: Int64, origin: Origin)] = []
        var changed: [Key] = []
        for (key, origin) in origins where origin.guild != nil && !origin.isImported && key.message > oldest {
            guard channels.contains(key.channel), case let terms?? = entries[key] else { continue }
            var found = matcher.matches(in: terms)
            // A post's first message has the post's id, and stands for its title.
            if key.message == key.channel, let title = titleTerms(of: key.channel) {
                found.formUnion(matcher.matches(in: title))
            }
            for keyword in found { hits.append((key, keyword, origin)) }
            if !origin.isNew { changed.append(key) }
        }
        guard !hits.isEmpty || !changed.isEmpty else { return nil }
        return Statement(
            Self.writeHits,
            [
                .ids(hits.map(\.key.channel)), .ids(hits.map(\.key.message)), .intArray(hits.map(\.keyword)),
                .optionalIDs(hits.map(\.origin.guild)), .ids(hits.map(\.origin.author)),
                .boolArray(hits.map { $0.origin.notifies && $0.key.message > oldestPushed }),
                .ids(changed.map(\.channel)), .ids(changed.map(\.message)),
            ])
    }

    // A hit is stored only if a member of its guild has the keyword. OFFSET 0 keeps each lookup a probe of its index.
    private static let writeHits = PreparedQuery(
        "keywordHits.write",
        """
        WITH found AS (
            SELECT * FROM unnest($1, $2, $3, $4, $5, $6) AS f (channel_id, message_id, keyword_id, guild_id, author_id, is_pushed)
        ), wanted AS MATERIALIZED (
            SELECT f.* FROM (SELECT DISTINCT keyword_id, guild_id FROM found) f CROSS JOIN LATERAL (
                SELECT FROM keywords k WHERE id = f.keyword_id
                    AND (SELECT true FROM members WHERE guild_id = f.guild_id AND user_id = k.user_id) LIMIT 1) holder
        ), added AS (
            INSERT INTO keyword_hits SELECT channel_id, message_id, keyword_id, guild_id, author_id FROM found
            WHERE ((keyword_id, guild_id) IN (TABLE wanted)) IS TRUE ON CONFLICT DO NOTHING RETURNING *
        ), removed AS (
            DELETE FROM keyword_hits WHERE ctid = ANY (ARRAY(
                SELECT h.ctid FROM unnest($7, $8) AS m (channel_id, id) CROSS JOIN LATERAL (
                    SELECT ctid, keyword_id FROM keyword_hits WHERE channel_id = m.channel_id AND message_id = m.id OFFSET 0) h
                WHERE (m.id, h.keyword_id) NOT IN (SELECT message_id, keyword_id FROM found)))
            RETURNING *
        ), pushed AS (
            INSERT INTO push_events (reason, subject_id, target_id, message_id)
            SELECT 'keyword', channel_id, keyword_id, min(message_id) FROM added
            WHERE EXISTS (SELECT FROM push_subscriptions) AND (message_id IN (SELECT message_id FROM found WHERE is_pushed)) IS TRUE
            GROUP BY 2, 3
        )
        INSERT INTO keyword_changes (keyword_id, channel_id, guild_id, author_id)
        SELECT keyword_id, channel_id, guild_id, CASE WHEN min(author_id) = max(author_id) THEN min(author_id) END
        FROM (TABLE added UNION ALL TABLE removed) h GROUP BY 1, 2, 3 ON CONFLICT DO NOTHING
        """, Array(repeating: .int8Array, count: 5) + [.boolArray, .int8Array, .int8Array])
}
