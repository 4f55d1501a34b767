/// The SQL that turns the outline into rows. Every random choice is a hash of its row's key, so no query plan can change it.
extension GeneratedHistory {
    static let preparation = """
        SET LOCAL idle_in_transaction_session_timeout = 0;
        SET LOCAL work_mem = '64MB';
        SET LOCAL maintenance_work_mem = '256MB';
        SET LOCAL jit = off;

        -- From 0 to below 1. Each choice about a row has a number of its own.
        CREATE FUNCTION pg_temp.chance(key bigint, choice bigint) RETURNS float8
            LANGUAGE sql IMMUTABLE AS $$ SELECT (hashint8extended(key, choice) & 4294967295)::float8 / 4294967296 $$;
        CREATE FUNCTION pg_temp.pick(chance float8, among bigint) RETURNS integer
            LANGUAGE sql IMMUTABLE AS $$ SELECT 1 + floor(chance * among)::integer $$;
        CREATE FUNCTION pg_temp.id_at(moment timestamptz) RETURNS bigint
            LANGUAGE sql STABLE AS $$ SELECT (extract(epoch FROM moment) * 1000)::bigint - 1420070400000 << 22 $$;
        CREATE FUNCTION pg_temp.time_of(id bigint) RETURNS timestamptz
            LANGUAGE sql IMMUTABLE AS $$ SELECT to_timestamp(((id >> 22) + 1420070400000)::float8 / 1000) $$;
        CREATE FUNCTION pg_temp.base36(number bigint) RETURNS text LANGUAGE plpgsql IMMUTABLE STRICT AS $$
        DECLARE
            digits text := '';
        BEGIN
            WHILE number > 0 LOOP
                digits := substr('0123456789abcdefghijklmnopqrstuvwxyz', (number % 36)::integer + 1, 1) || digits;
                number := number / 36;
            END LOOP;
            RETURN digits;
        END $$;

        CREATE TEMPORARY TABLE demo_server (seed bigint, main_id bigint, rules_id bigint) ON COMMIT DROP;
        CREATE TEMPORARY TABLE demo_readers (id bigint, until bigint) ON COMMIT DROP;
        CREATE TEMPORARY TABLE demo_texts (is_title boolean, n integer, text text, terms tsvector) ON COMMIT DROP;
        CREATE TEMPORARY TABLE demo_conversations (
            n integer, key bigint, id bigint, guild_id bigint, parent_id bigint, is_post boolean, size integer,
            messages_before integer, since bigint, until bigint, authors bigint[], tags tsvector) ON COMMIT DROP;
        """

    static let steps: [(name: String, sql: String)] = [
        ("partitions", partitions), ("conversations", drafts), ("threads and posts", threads), ("messages", messages),
        ("reactions", reactions), ("read states", readStates), ("bans and the audit log", moderation),
        ("the search index", search),
    ]

    /// Splits the partitions of the past as if the server had run all along, unless an import has filled them.
    private static let partitions = """
        DO $$
        DECLARE
            first bigint := (SELECT main_id >> 54 FROM demo_server);
            present bigint := (SELECT min(substring(relid::text FROM '_p([0-9]+)$')::bigint) FROM pg_partition_tree('messages'));
            family text;
        BEGIN
            IF first >= present OR EXISTS (SELECT FROM messages_past) THEN RETURN; END IF;
            FOREACH family IN ARRAY ARRAY['messages', 'reactions'] LOOP
                EXECUTE format('DROP TABLE %I', family || '_past');
                PERFORM create_message_partition(family, 'past', NULL, message_partition_start(first));
                PERFORM create_message_partition(family, 'p' || n, message_partition_start(n), message_partition_start(n + 1))
                FROM generate_series(first, present - 1) n;
            END LOOP;
        END $$;
        """

    /// Messages come in bursts of eight, from three people. 10% are replies, and 5% more mention the author before them.
    private static let drafts = """
        CREATE TEMPORARY TABLE demo_people ON COMMIT DROP AS
        SELECT (row_number() OVER (ORDER BY joined_at, user_id))::integer AS n, user_id AS id, pg_temp.id_at(joined_at) AS joined,
            pg_temp.base36(user_id) AS tag
        FROM members WHERE guild_id = (SELECT main_id FROM demo_server);
        ANALYZE demo_server, demo_readers, demo_texts, demo_conversations, demo_people;

        CREATE TEMPORARY TABLE demo_messages ON COMMIT DROP AS
        WITH timed AS (
            SELECT c.id AS channel_id, c.key + seq AS key, seq, c.authors, c.guild_id,
                pg_temp.chance(c.key + (seq - 1) / 8, 100 + pg_temp.pick(pg_temp.chance(c.key + seq, 1), 3)) AS speaker,
                CASE WHEN c.is_post AND seq = 1 THEN c.id ELSE
                    ((c.since >> 22) + 1 + (((seq - 1) / 8 + pg_temp.chance(c.key + (seq - 1) / 8, 2) / 2) * slot
                        + ((seq - 1) % 8 + pg_temp.chance(c.key + seq, 3)) * least(slot / 16, 50000))::bigint << 22)
                    + 2097152 + c.messages_before + seq END AS id
            FROM (SELECT *, (until - since >> 22) / ((size + 7) / 8) AS slot FROM demo_conversations) c, generate_series(1, size) seq
            OFFSET 0
        ), placed AS (
            SELECT *, greatest(1, width_bucket(id, (SELECT array_agg(joined ORDER BY n) FROM demo_people))) AS member_count
            FROM timed OFFSET 0
        ), written AS (
            SELECT channel_id, guild_id, id, key, seq, member_count, pg_temp.chance(key, 4) AS luck,
                coalesce(authors[pg_temp.pick(speaker, cardinality(authors))],
                    (SELECT array_agg(id ORDER BY n) FROM demo_people)[pg_temp.pick(speaker ^ 3, member_count)]) AS author_id
            FROM placed
        )
        SELECT channel_id, guild_id, id, key, seq, member_count, author_id,
            pg_temp.pick(pg_temp.chance(key, 5), (SELECT max(n) FROM demo_texts WHERE NOT is_title)) AS text_n,
            -- A third of the messages follow one of their own author.
            CASE WHEN luck < 0.15 AND lag(author_id) OVER w <> author_id THEN lag(id) OVER w END AS target_id,
            CASE WHEN luck < 0.22 THEN nullif(lag(author_id) OVER w, author_id) END AS named_id,
            CASE WHEN luck BETWEEN 0.5 AND 0.502 AND guild_id = (SELECT main_id FROM demo_server) THEN (
                SELECT r.id FROM roles r WHERE r.guild_id = written.guild_id AND mentionable
                ORDER BY pg_temp.chance(key, position) LIMIT 1) END AS role_id,
            luck > 0.9997 AND guild_id IS NOT NULL AS names_everyone
        FROM written WINDOW w AS (PARTITION BY channel_id ORDER BY seq);
        ANALYZE demo_messages;

        CREATE TEMPORARY TABLE demo_heads ON COMMIT DROP AS
        SELECT c.*, last_id, owner_id, t.text AS title, t.terms AS title_terms,
            pg_temp.time_of(last_id) + interval '3 days' AS idle_at
        FROM demo_conversations c JOIN (
            SELECT channel_id, max(id) AS last_id, min(author_id) FILTER (WHERE seq = 1) AS owner_id FROM demo_messages GROUP BY 1
        ) m ON m.channel_id = c.id
        LEFT JOIN demo_texts t ON t.is_title AND c.parent_id IS NOT NULL
            AND t.n = pg_temp.pick(pg_temp.chance(c.key, 6), (SELECT max(n) FROM demo_texts WHERE is_title));
        ANALYZE demo_heads;
        """

    private static let threads = """
        INSERT INTO channels (id, guild_id, parent_id, owner_id, kind, name)
        SELECT id, guild_id, parent_id, owner_id, 11, title FROM demo_heads WHERE parent_id IS NOT NULL ORDER BY id;
        INSERT INTO threads (id, created_at, changed_at, counted_up_to, message_count, total_sent, idle_minutes, archived, parent_id, is_private)
        SELECT id, pg_temp.time_of(id), CASE WHEN idle_at < now() THEN idle_at ELSE pg_temp.time_of(id) END, last_id,
            size - is_post::integer, size - is_post::integer, 4320, idle_at < now(), parent_id, false
        FROM demo_heads WHERE parent_id IS NOT NULL ORDER BY id;
        INSERT INTO thread_members (thread_id, user_id, joined_at, only_follows, last_message_id, archived_at)
        SELECT c.id, m.author_id, pg_temp.time_of(min(m.id)), false, CASE WHEN idle_at < now() THEN last_id END,
            CASE WHEN idle_at < now() THEN idle_at END
        FROM demo_heads c JOIN demo_messages m ON m.channel_id = c.id
        WHERE c.parent_id IS NOT NULL GROUP BY 1, 2, idle_at, last_id ORDER BY 1, 2;
        INSERT INTO posts (id, forum_id, last_message_id, answer_id, archived_at, is_pinned, tags, is_closed)
        SELECT c.id, c.parent_id, last_id, CASE WHEN pg_temp.chance(key, 7) < 0.6 THEN nullif(last_id, c.id) END,
            CASE WHEN idle_at < now() THEN idle_at END, false,
            ARRAY(SELECT (tag ->> 'id')::bigint FROM json_array_elements(f.forum -> 'available_tags') WITH ORDINALITY AS t (tag, n)
                WHERE pg_temp.chance(key, 200 + t.n) < 0.25),
            idle_at < now() - interval '7 days'
        FROM demo_heads c JOIN channels f ON f.id = c.parent_id WHERE is_post ORDER BY c.id;
        INSERT INTO channel_floors (channel_id, seq, epoch, last_message_id)
        SELECT parent_id, 0, 0, max(id) FROM demo_heads WHERE is_post GROUP BY 1;
        UPDATE channels c SET is_unloaded = true FROM demo_heads h WHERE c.id = h.id AND h.parent_id IS NOT NULL AND idle_at < now();

        INSERT INTO dm_pairs (low_user_id, high_user_id, channel_id)
        SELECT least(authors[1], authors[2]), greatest(authors[1], authors[2]), id FROM demo_heads WHERE guild_id IS NULL;
        UPDATE dm_members SET active_at = pg_temp.time_of(last_id) FROM demo_heads WHERE id = channel_id;
        """

    /// In the order of time, so that the channels are mixed on disk as on a real server.
    private static let messages = """
        INSERT INTO message_spans (channel_id, first_id, last_id) SELECT id, since, last_id FROM demo_heads;
        INSERT INTO messages (channel_id, id, seq, epoch, author_id, flags, kind, tts, mention_everyone, content, mentions,
            mention_roles, extras)
        SELECT channel_id, id, seq, 1, author_id, 0, CASE WHEN target_id IS NULL THEN 0 ELSE 19 END, false, names_everyone,
            concat(t.text, CASE WHEN target_id IS NULL THEN ' <@' || named_id || '>' END, ' <@&' || role_id || '>',
                CASE WHEN names_everyone THEN ' @everyone' END),
            CASE WHEN named_id IS NOT NULL THEN ARRAY[named_id] END, CASE WHEN role_id IS NOT NULL THEN ARRAY[role_id] END,
            CASE WHEN target_id IS NOT NULL THEN convert_to(format('{"reference":{"type":0,"channel":"%s","message":"%s"%s}}',
                channel_id, target_id, ',"guild":"' || guild_id || '"'), 'UTF8') END
        FROM demo_messages m JOIN demo_texts t ON NOT t.is_title AND t.n = m.text_n ORDER BY id;
        UPDATE posts p SET awaits_author = awaits_author(p.id, (SELECT owner_id FROM channels WHERE id = p.id), p.last_message_id)
        FROM demo_heads h WHERE h.id = p.id AND p.is_closed IS NOT TRUE;
        """

    private static let reactions = """
        INSERT INTO reactions (channel_id, message_id, user_id, seq, emoji_animated, emoji)
        SELECT channel_id, id, user_id, -emoji, false, (ARRAY['👍', '😂', '❤️', '🎉', '👀', '🙏', '🔥', '🤔'])[emoji] FROM (
            SELECT DISTINCT m.id, channel_id, pg_temp.pick(pg_temp.chance(key, 300 + i / 3) ^ 2, 8) AS emoji,
                (SELECT array_agg(id ORDER BY n) FROM demo_people)[pg_temp.pick(pg_temp.chance(key, 400 + i) ^ 2, member_count)] AS user_id
            FROM demo_messages m, generate_series(1, pg_temp.pick(pg_temp.chance(key, 8) ^ 4, 8)) i
            WHERE guild_id = (SELECT main_id FROM demo_server) AND pg_temp.chance(key, 9) < 0.1
        ) chosen ORDER BY id;
        INSERT INTO reactions (channel_id, message_id, user_id, seq, emoji_animated, emoji)
        SELECT c.id, c.last_id, p.id, -9, false, '✅' FROM demo_server JOIN demo_heads c ON c.id = rules_id, demo_people p
        WHERE p.n % 2 = 0;
        """

    /// Each member last read some of the 30 first channels at some time: the 250 earliest members 20 of them, and the others 3.
    /// They have read the threads that they wrote in, unless these were archived in the last month.
    private static let readStates = """
        INSERT INTO read_states (user_id, channel_id, last_message_id, version)
        SELECT user_id, channel_id, max(id), 1 FROM (SELECT user_id, channel_id, m.id FROM (
            SELECT user_id, id AS channel_id, least(size, floor((read_at - since)::float8 / (until - since) * size))::integer AS seq FROM (
                SELECT r.id AS user_id, c.id, size, since, c.until, r.until AS read_at FROM demo_readers r, demo_heads c
                WHERE (c.parent_id IS NULL OR c.n % 10 = 0) AND (c.authors = '{}' OR r.id = ANY (c.authors))
                UNION ALL
                SELECT p.id, c.id, size, since, until, CASE WHEN p.n <= 250 AND c.n <= 7 THEN until
                    ELSE joined + (pg_temp.chance(c.key + p.n, 10) * (until - joined))::bigint END
                FROM demo_people p, demo_heads c
                WHERE c.n <= 30 AND c.authors = '{}' AND p.id NOT IN (SELECT id FROM demo_readers)
                    AND pg_temp.chance(c.key + p.n, 11) < CASE WHEN p.n <= 250 THEN 0.75 ELSE 0.11 END
            ) visits OFFSET 0
        ) marks JOIN demo_messages m USING (channel_id, seq)
        UNION ALL
        SELECT m.author_id, c.id, CASE WHEN idle_at < now() - interval '30 days' THEN last_id ELSE m.id END
        FROM demo_heads c JOIN demo_messages m ON m.channel_id = c.id WHERE c.parent_id IS NOT NULL AND idle_at < now()
        ) seen GROUP BY 1, 2 ORDER BY 1, 2;
        INSERT INTO last_seen (user_id, seen_at)
        SELECT id, now() - (now() - pg_temp.time_of(joined)) * pg_temp.chance(n, seed) ^ 3 FROM demo_people, demo_server
        ON CONFLICT DO NOTHING;
        """

    /// The log has the last 44 days, in which the owner gave people their roles (action 25).
    private static let moderation = """
        INSERT INTO bans (guild_id, user_id, banned_by, created_at, reason)
        SELECT g.id, u.id, g.owner_id, u.created_at + interval '20 minutes',
            (ARRAY['Spam', 'Scam links in DMs', 'Took part in a raid', 'Insults, after two warnings', NULL])[
                pg_temp.pick(pg_temp.chance(hashtext(u.username), seed), 5)]
        FROM demo_server JOIN guilds g ON g.id = main_id, users u
        WHERE u.xmin = g.xmin AND u.id NOT IN (SELECT id FROM demo_people);
        INSERT INTO audit_entries (guild_id, id, user_id, action, body)
        SELECT g.id, entry.id, g.owner_id, 25, format(
            '{"id":"%s","user_id":"%s","target_id":"%s","action_type":25,"changes":[{"key":"$add","new_value":[{"id":"%s","name":%s}]}]}',
            entry.id, g.owner_id, p.id, r.id, to_json(r.name))::json
        FROM demo_server JOIN guilds g ON g.id = main_id JOIN members m ON m.guild_id = g.id JOIN demo_people p ON p.id = m.user_id
        JOIN roles r ON r.guild_id = g.id AND r.id = m.roles[3], LATERAL (
            SELECT pg_temp.id_at(now() - least(now() - m.joined_at, interval '44 days') * pg_temp.chance(-p.n, seed)) + p.n AS id) entry
        ORDER BY entry.id;
        """

    /// The tags are those of `SearchTerms` and `SearchPeriods`. Building the index afterwards is several times as fast as keeping it up.
    private static let search = """
        DO $$
        DECLARE
            definition text := pg_get_indexdef('search_entries_terms'::regclass);
        BEGIN
            DROP INDEX search_entries_terms;
            INSERT INTO search_entries (channel_id, message_id, terms)
            SELECT channel_id, m.id, t.terms || (c.tags || concat('=', author.tag, ' @' || named.tag,
                CASE WHEN target_id IS NULL THEN ' ' || named_id || ':1'
                    ELSE ' +to=' || named.tag || ' +reply=' || pg_temp.base36(target_id) END,
                ' ' || role_id || ':1 +role=' || pg_temp.base36(role_id),
                CASE WHEN names_everyone THEN ' everyone:1 +everyone' END,
                ' %' || left(period, 2), ' %' || left(period, 3), ' %' || period)::tsvector)
            FROM demo_messages m JOIN demo_texts t ON NOT t.is_title AND t.n = m.text_n JOIN demo_heads c ON c.id = m.channel_id
            JOIN demo_people author ON author.id = m.author_id LEFT JOIN demo_people named ON named.id = m.named_id,
                lpad(to_hex(m.id >> 47), 4, '0') period
            ORDER BY m.id;
            EXECUTE definition;
        END $$;
        INSERT INTO search_cursors (channel_id, message_id, log_seq, version, is_built, title, title_terms)
        SELECT id, last_id, 0, 1, true, title, title_terms FROM demo_heads;
        WITH used AS (
            SELECT word, max(id) AS id FROM (
                SELECT max(m.id) AS id, t.terms FROM demo_messages m JOIN demo_texts t ON NOT t.is_title AND t.n = m.text_n GROUP BY t.n, t.terms
                UNION ALL SELECT id, title_terms FROM demo_heads
                UNION ALL SELECT max(id), 'everyone' FROM demo_messages WHERE names_everyone
            ) texts, unnest(tsvector_to_array(terms)) word WHERE id IS NOT NULL GROUP BY 1)
        UPDATE search_words w SET message_id = used.id FROM used WHERE w.word = used.word COLLATE "C" AND w.message_id = 0;
        DELETE FROM search_words WHERE message_id = 0;
        DELETE FROM search_marks WHERE channel_id IN (SELECT id FROM demo_heads);
        DELETE FROM search_queue WHERE channel_id IN (SELECT id FROM demo_heads);
        """
}
