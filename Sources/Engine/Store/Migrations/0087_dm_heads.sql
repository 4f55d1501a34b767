-- The newest message that each DM or group has ever had, so that a list of them reads no partition. Deletions and purges leave it.
CREATE TABLE dm_heads (
    channel_id bigint PRIMARY KEY REFERENCES channels ON DELETE CASCADE,
    id         bigint NOT NULL,
    seq        bigint NOT NULL,
    epoch      bigint NOT NULL
) WITH (fillfactor = 70);

-- The test comes first because it is much cheaper to start than an insert, and most batches hold no DM.
CREATE FUNCTION raise_dm_heads() RETURNS trigger
LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
    IF EXISTS (SELECT FROM added m WHERE (SELECT guild_id IS NULL FROM channels WHERE id = m.channel_id)) THEN
        INSERT INTO dm_heads AS h
        SELECT DISTINCT ON (channel_id) channel_id, id, seq, epoch FROM added m
        WHERE (SELECT guild_id IS NULL FROM channels WHERE id = m.channel_id) ORDER BY channel_id, id DESC
        ON CONFLICT (channel_id) DO UPDATE SET id = excluded.id, seq = excluded.seq, epoch = excluded.epoch WHERE h.id < excluded.id;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER dm_heads AFTER INSERT ON messages REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION raise_dm_heads();

-- For the backfill, and for readers until it has passed. In a function, the scans are set up only if it is called.
CREATE FUNCTION newest_message(channel bigint) RETURNS TABLE (id bigint, seq bigint, epoch bigint)
LANGUAGE plpgsql STABLE ROWS 1 SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN QUERY SELECT m.id, m.seq, m.epoch FROM messages m WHERE m.channel_id = channel ORDER BY m.id DESC LIMIT 1;
END $$;

INSERT INTO backfills (name) SELECT 'dm_heads' WHERE EXISTS (SELECT FROM messages);
