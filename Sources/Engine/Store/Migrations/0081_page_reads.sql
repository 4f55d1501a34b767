-- Scans for a page of history. Inside a function their ranges are parameters, so Postgres sets up only the partitions that they need.
-- They rely on the settings of Database.lookUp.

-- The newest messages below an id.
CREATE FUNCTION messages_before(channel bigint, below bigint, most integer) RETURNS SETOF messages
    LANGUAGE plpgsql STABLE STRICT ROWS 10 AS $$
BEGIN
    RETURN QUERY SELECT * FROM messages WHERE channel_id = channel AND id < below AND deleted_seq IS NULL
        AND (id >= (SELECT l.complete_below FROM message_span_limit l WHERE l.id)
            OR id BETWEEN (SELECT first_id FROM message_spans WHERE channel_id = channel)
                AND (SELECT last_id FROM message_spans WHERE channel_id = channel))
    ORDER BY id DESC LIMIT most;
END $$;

-- A row for each element that names a message which is not deleted.
CREATE FUNCTION messages_by_id(channel bigint, ids bigint[]) RETURNS SETOF messages
    LANGUAGE plpgsql STABLE STRICT ROWS 10 AS $$
DECLARE
    lowest  bigint;
    highest bigint;
    one     bigint;
BEGIN
    FOREACH one IN ARRAY ids LOOP
        lowest := least(lowest, one);
        highest := greatest(highest, one);
    END LOOP;
    RETURN QUERY SELECT m.* FROM unnest(ids) AS wanted, LATERAL (
        SELECT * FROM messages WHERE channel_id = channel AND id = wanted AND id BETWEEN lowest AND highest LIMIT 1) m
    WHERE m.deleted_seq IS NULL;
END $$;

-- The reaction counts of a range of messages, and whether the viewer is among each.
CREATE FUNCTION reactions_between(channel bigint, lowest bigint, highest bigint, viewer bigint)
    RETURNS TABLE (seq bigint, message_id bigint, emoji text, emoji_animated boolean, count integer, me boolean)
    LANGUAGE plpgsql STABLE STRICT ROWS 10 AS $$
BEGIN
    RETURN QUERY SELECT c.seq, c.message_id, c.emoji, c.emoji_animated, c.count, EXISTS (
        SELECT FROM reactions r WHERE r.channel_id = channel AND r.message_id = c.message_id AND r.emoji = c.emoji
            AND r.user_id = viewer AND r.message_id BETWEEN lowest AND highest OFFSET 0)
    FROM reaction_counts c WHERE c.channel_id = channel AND c.message_id BETWEEN lowest AND highest AND c.count > 0;
END $$;
