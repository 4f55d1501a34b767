-- version 0.7, at the start
-- A DM's admission asks these whether any guild may be closed to its sender, before it reads the recipient's guilds.
CREATE INDEX guilds_pausing_dms ON guilds (dms_disabled_until) WHERE dms_disabled_until IS NOT NULL;
CREATE INDEX members_pending ON members (user_id) WHERE pending;

-- The test comes first, because most batches hold no DM. One lookup of each DM serves its head and the search for a plugin.
CREATE OR REPLACE FUNCTION raise_dm_heads() RETURNS trigger
LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
    has_plugin boolean;
BEGIN
    IF NOT EXISTS (SELECT FROM added m WHERE (SELECT guild_id IS NULL FROM channels WHERE id = m.channel_id)) THEN RETURN NULL; END IF;
    WITH newest AS (
        SELECT m.*, c.recipients
        FROM (SELECT DISTINCT ON (channel_id) channel_id, id, seq, epoch FROM added ORDER BY channel_id, id DESC) m
        CROSS JOIN LATERAL (SELECT recipients FROM channels WHERE id = m.channel_id AND guild_id IS NULL OFFSET 0) c),
    raised AS (
        INSERT INTO dm_heads AS h SELECT channel_id, id, seq, epoch FROM newest
        ON CONFLICT (channel_id) DO UPDATE SET id = excluded.id, seq = excluded.seq, epoch = excluded.epoch WHERE h.id < excluded.id)
    SELECT EXISTS (SELECT FROM guild_plugins WHERE bot_id = ANY (ARRAY(SELECT unnest(recipients) FROM newest))) INTO has_plugin;
    IF has_plugin THEN
        PERFORM queue_plugin_message('DIRECT_MESSAGE_CREATE', channel_id, id, author_id) FROM added m
        WHERE kind IN (0, 19) AND (SELECT EXISTS (SELECT FROM guild_plugins WHERE bot_id = ANY (recipients))
            FROM channels WHERE id = m.channel_id AND guild_id IS NULL) ORDER BY id;
    END IF;
    RETURN NULL;
END $$;
