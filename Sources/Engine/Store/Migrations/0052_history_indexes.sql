-- Tables that are derived from messages and reactions, so that a read costs as much as its answer. Triggers keep them, whichever
-- build writes. Existing rows are read in the background.

-- A derived table that is still being filled, and the last message that was read for it. Earlier channels are complete.
CREATE TABLE backfills (
    name       text   NOT NULL PRIMARY KEY,
    channel_id bigint NOT NULL DEFAULT 0,
    message_id bigint NOT NULL DEFAULT 0,
    rows_read  bigint NOT NULL DEFAULT 0
);

-- Whom each message of a guild notified. The target is a user, a role, or for @everyone the guild. An import writes messages before
-- their channel, and then 0 stands for the guild.
CREATE TABLE mentions (
    target_id  bigint NOT NULL,
    channel_id bigint NOT NULL,
    message_id bigint NOT NULL,
    author_id  bigint NOT NULL,
    PRIMARY KEY (target_id, channel_id, message_id) INCLUDE (author_id)
);
CREATE INDEX mentions_recent ON mentions (target_id, message_id);

CREATE FUNCTION mention_targets(users bigint[], roles bigint[], everyone boolean, guild bigint) RETURNS bigint[]
    LANGUAGE sql IMMUTABLE AS $$ SELECT users || roles || CASE WHEN everyone THEN ARRAY[coalesce(guild, 0)] END $$;

-- A connection keeps its plans, also those that it made while a table was small. So these functions rule out sequential scans.
CREATE FUNCTION index_mentions() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
    guild  bigint;
    target bigint;
BEGIN
    SELECT guild_id INTO guild FROM channels WHERE id = coalesce(NEW.channel_id, OLD.channel_id);
    IF FOUND AND guild IS NULL THEN RETURN NULL; END IF;
    IF TG_OP <> 'INSERT' THEN
        FOREACH target IN ARRAY mention_targets(OLD.mentions, OLD.mention_roles, OLD.mention_everyone, guild) || 0::bigint LOOP
            DELETE FROM mentions WHERE target_id = target AND channel_id = OLD.channel_id AND message_id = OLD.id;
        END LOOP;
    END IF;
    FOREACH target IN ARRAY coalesce(mention_targets(NEW.mentions, NEW.mention_roles, NEW.mention_everyone, guild), '{}') LOOP
        INSERT INTO mentions VALUES (target, NEW.channel_id, NEW.id, NEW.author_id) ON CONFLICT DO NOTHING;
    END LOOP;
    RETURN NULL;
END $$;
CREATE TRIGGER mentions_of_new AFTER INSERT ON messages FOR EACH ROW
    WHEN (NEW.mention_everyone OR NEW.mentions IS NOT NULL OR NEW.mention_roles IS NOT NULL) EXECUTE FUNCTION index_mentions();
CREATE TRIGGER mentions_of_changed AFTER UPDATE OF author_id, mention_everyone, mentions, mention_roles ON messages FOR EACH ROW
    WHEN (OLD.mention_everyone OR NEW.mention_everyone
        OR coalesce(OLD.mentions, OLD.mention_roles, NEW.mentions, NEW.mention_roles) IS NOT NULL)
    EXECUTE FUNCTION index_mentions();
CREATE TRIGGER mentions_of_removed AFTER DELETE ON messages FOR EACH ROW
    WHEN (OLD.mention_everyone OR OLD.mentions IS NOT NULL OR OLD.mention_roles IS NOT NULL) EXECUTE FUNCTION index_mentions();

-- Stands in for the table in a channel that its backfill has not passed. As a function it costs a query nothing until it is called.
CREATE FUNCTION unindexed_mentions(channel bigint, targets bigint[], after bigint) RETURNS TABLE (message_id bigint, author_id bigint)
    LANGUAGE plpgsql STABLE ROWS 1 SET plan_cache_mode = force_generic_plan SET enable_seqscan = off AS $$
BEGIN
    RETURN QUERY SELECT m.id, m.author_id FROM messages m
        WHERE m.channel_id = channel AND m.id > after AND (m.mention_everyone OR m.mentions IS NOT NULL OR m.mention_roles IS NOT NULL)
            AND mention_targets(m.mentions, m.mention_roles, m.mention_everyone, 0) && targets;
END $$;

-- Writers only add differences, so they and the backfill may come in any order. Until the backfill has passed, a count may be negative.
CREATE TABLE reaction_counts (
    channel_id     bigint  NOT NULL,
    message_id     bigint  NOT NULL,
    -- The least seq of the reactions, which orders a message's emoji.
    seq            bigint  NOT NULL,
    count          integer NOT NULL,
    emoji_animated boolean NOT NULL,
    emoji          text    COLLATE "C" NOT NULL,
    PRIMARY KEY (channel_id, message_id, emoji)
) WITH (fillfactor = 90);

CREATE FUNCTION count_added_reactions() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO reaction_counts AS c
    SELECT channel_id, message_id, min(seq), count(*), bool_or(emoji_animated), emoji FROM added
    GROUP BY channel_id, message_id, emoji ORDER BY channel_id, message_id, emoji
    ON CONFLICT (channel_id, message_id, emoji) DO UPDATE SET count = c.count + excluded.count, seq = least(c.seq, excluded.seq),
        emoji_animated = c.emoji_animated OR excluded.emoji_animated;
    RETURN NULL;
END $$;
CREATE TRIGGER count_added AFTER INSERT ON reactions REFERENCING NEW TABLE AS added
    FOR EACH STATEMENT EXECUTE FUNCTION count_added_reactions();

-- The reaction with the number `former` has gone or moved. The others are read only if it was the first.
CREATE FUNCTION reorder_reactions(channel bigint, message bigint, name text, former bigint) RETURNS void
    LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
    UPDATE reaction_counts c SET seq = coalesce(
        (SELECT min(seq) FROM reactions WHERE channel_id = channel AND message_id = message AND emoji = name), c.seq)
    WHERE channel_id = channel AND message_id = message AND emoji = name AND seq >= former;
END $$;

CREATE FUNCTION count_removed_reactions() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
    gone record;
    rest reaction_counts;
BEGIN
    FOR gone IN SELECT channel_id, message_id, emoji, min(seq) AS seq, count(*) FROM removed GROUP BY 1, 2, 3 ORDER BY 1, 2, 3 LOOP
        INSERT INTO reaction_counts AS c VALUES (gone.channel_id, gone.message_id, gone.seq, -gone.count, false, gone.emoji)
        ON CONFLICT (channel_id, message_id, emoji) DO UPDATE SET count = c.count + excluded.count RETURNING * INTO rest;
        IF rest.count = 0 THEN
            DELETE FROM reaction_counts WHERE channel_id = gone.channel_id AND message_id = gone.message_id AND emoji = gone.emoji;
        ELSIF gone.seq <= rest.seq THEN
            PERFORM reorder_reactions(gone.channel_id, gone.message_id, gone.emoji, gone.seq);
        END IF;
    END LOOP;
    RETURN NULL;
END $$;
CREATE TRIGGER count_removed AFTER DELETE ON reactions REFERENCING OLD TABLE AS removed
    FOR EACH STATEMENT EXECUTE FUNCTION count_removed_reactions();

CREATE FUNCTION note_moved_reaction() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    PERFORM reorder_reactions(OLD.channel_id, OLD.message_id, OLD.emoji, least(OLD.seq, NEW.seq));
    RETURN NULL;
END $$;
CREATE TRIGGER moved AFTER UPDATE OF seq ON reactions FOR EACH ROW EXECUTE FUNCTION note_moved_reaction();

-- Bounds of each channel's message ids below `message_span_limit.complete_below`, so that a query skips the other partitions.
-- They may be too wide. A channel without a row has no such message.
CREATE TABLE message_spans (
    channel_id bigint NOT NULL PRIMARY KEY,
    first_id   bigint NOT NULL,
    last_id    bigint NOT NULL
);

-- One row. A backfill raises `complete_below` to `target` once in 50 days, so that a new message writes no span.
CREATE TABLE message_span_limit (
    id             boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (id),
    complete_below bigint  NOT NULL,
    target         bigint  NOT NULL
);

-- At least two days ago. The trigger takes every message that is a day old when it is written, so none falls between the two.
CREATE FUNCTION message_span_target() RETURNS bigint LANGUAGE sql STABLE AS $$
    SELECT ((date_part('epoch', now()) - 2 * 86400 - 1420070400) * 1000)::bigint >> 32 << 54
$$;

-- It widens by 50 days at a time, so that an import seldom writes.
CREATE FUNCTION widen_message_span() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
    PERFORM FROM message_spans WHERE channel_id = NEW.channel_id AND NEW.id BETWEEN first_id AND last_id;
    IF FOUND THEN RETURN NULL; END IF;
    INSERT INTO message_spans AS s VALUES (NEW.channel_id, NEW.id >> 54 << 54, NEW.id | ((1::bigint << 54) - 1))
    ON CONFLICT (channel_id) DO UPDATE SET first_id = least(s.first_id, excluded.first_id), last_id = greatest(s.last_id, excluded.last_id);
    RETURN NULL;
END $$;
-- An id counts 4,194,304,000 a second, from a day before the second that is subtracted.
CREATE TRIGGER span_of_old AFTER INSERT ON messages FOR EACH ROW
    WHEN (NEW.id < (date_part('epoch', now()) - float8 '1420156800') * float8 '4194304000') EXECUTE FUNCTION widen_message_span();

CREATE FUNCTION forget_message_span() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
    DELETE FROM message_spans WHERE channel_id = OLD.id;
    RETURN NULL;
END $$;
CREATE TRIGGER span_of_removed AFTER DELETE ON channels FOR EACH ROW EXECUTE FUNCTION forget_message_span();

INSERT INTO message_span_limit (complete_below, target)
SELECT start, start FROM (SELECT CASE WHEN EXISTS (SELECT FROM messages) THEN 0 ELSE message_span_target() END AS start) known;
INSERT INTO backfills (name) SELECT 'mentions' WHERE EXISTS (SELECT FROM messages);
INSERT INTO backfills (name) SELECT 'reaction_counts' WHERE EXISTS (SELECT FROM reactions);

-- Search finds threads by their titles, and by when they were last active.
CREATE INDEX search_cursors_titles ON search_cursors USING gin (title_terms) WITH (fastupdate = off) WHERE title_terms IS NOT NULL;
CREATE INDEX search_cursors_threads ON search_cursors (message_id) WHERE title IS NOT NULL;

-- Channels whose part of the search index may be behind for another reason than a lane's commit. Rows are only added and removed,
-- so no writer waits for another.
CREATE TABLE search_queue (
    id         bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    channel_id bigint NOT NULL,
    parent_id  bigint
);
CREATE INDEX search_queue_parent ON search_queue (parent_id);

CREATE FUNCTION queue_for_search() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_TABLE_NAME = 'channels' THEN
        INSERT INTO search_queue (channel_id, parent_id) VALUES (coalesce(NEW.id, OLD.id), NEW.parent_id);
    ELSIF TG_TABLE_NAME = 'search_stale' THEN
        INSERT INTO search_queue (channel_id, parent_id)
        SELECT id, parent_id FROM channels WHERE id = ANY (ARRAY(SELECT DISTINCT channel_id FROM added));
    ELSE
        INSERT INTO search_queue (channel_id, parent_id) SELECT id, parent_id FROM channels;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER search AFTER INSERT OR DELETE ON channels FOR EACH ROW EXECUTE FUNCTION queue_for_search();
CREATE TRIGGER search_of_changed AFTER UPDATE OF name, is_unloaded ON channels FOR EACH ROW
    WHEN (NEW.is_unloaded OR NEW.name <> OLD.name) EXECUTE FUNCTION queue_for_search();
CREATE TRIGGER search AFTER INSERT ON search_stale REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION queue_for_search();
CREATE TRIGGER search AFTER TRUNCATE ON search_cursors FOR EACH STATEMENT EXECUTE FUNCTION queue_for_search();

INSERT INTO search_queue (channel_id, parent_id)
SELECT c.id, c.parent_id FROM channels c LEFT JOIN search_cursors s ON s.channel_id = c.id
WHERE (s.is_built AND s.forms_version = s.version AND s.tags_version = s.version AND s.outdated_up_to = 0) IS NOT TRUE
    OR c.id IN (SELECT channel_id FROM search_stale);
