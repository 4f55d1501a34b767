-- version 0.7, at the start
-- The notice of a moved message is pushed to the author, whom it mentions. Other system messages, silent ones and
-- imported history are still left out.
CREATE OR REPLACE FUNCTION push_messages() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (SELECT FROM push_subscriptions) THEN
        INSERT INTO push_events (reason, subject_id, target_id, message_id)
        SELECT t.reason, m.channel_id, t.id, min(m.id) FROM added m CROSS JOIN LATERAL (
            SELECT 'all', 0::bigint
            UNION ALL SELECT 'user', unnest(m.mentions)
            UNION ALL SELECT 'role', unnest(m.mention_roles)
            UNION ALL SELECT 'everyone', 0 WHERE m.mention_everyone) AS t (reason, id)
        WHERE (m.kind IN (0, 19, 20, 23) OR m.kind = 200 AND t.reason = 'user' AND t.id <> m.author_id)
            AND m.flags & 4096 = 0 AND m.seq > 0
            AND m.id >> 22 > date_part('epoch', now() - interval '1 hour') * 1000 - 1420070400000
        GROUP BY 1, 2, 3;
    END IF;
    RETURN NULL;
END $$;
