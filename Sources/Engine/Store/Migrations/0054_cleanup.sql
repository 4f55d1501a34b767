-- For the purge of deleted channels and guilds. Neither column is ever updated, so an ack still touches no index.
CREATE INDEX read_states_channel ON read_states (channel_id);
CREATE INDEX user_guild_settings_guild ON user_guild_settings (guild_id);

-- No build has called it. It would leave a gap in which an import could not write.
DROP FUNCTION drop_messages_before(bigint);

-- By index, because an emptied table may still have all its pages.
CREATE FUNCTION is_partition_empty(suffix text) RETURNS boolean LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
    channel bigint;
BEGIN
    EXECUTE format('SELECT coalesce((SELECT min(channel_id) FROM %I), (SELECT min(channel_id) FROM %I))',
        'messages_' || suffix, 'reactions_' || suffix) INTO channel;
    RETURN channel IS NULL;
END $$;

-- Replaces adjacent empty partitions by a new one with the name of the first. False: they are in use, or no longer empty.
CREATE FUNCTION replace_partitions(suffixes text[], lower_bound bigint, upper_bound bigint) RETURNS boolean
    LANGUAGE plpgsql SET lock_timeout = '1ms' AS $$
DECLARE
    names text := (SELECT string_agg(format('%I, %I', 'messages_' || s, 'reactions_' || s), ', ') FROM unnest(suffixes) s);
BEGIN
    -- Every send would queue behind a request that waits, and a backup holds its locks for hours.
    EXECUTE format('LOCK TABLE ONLY messages, ONLY reactions, %s NOWAIT', names);
    IF EXISTS (SELECT FROM unnest(suffixes) s WHERE NOT is_partition_empty(s)) THEN RAISE lock_not_available; END IF;
    EXECUTE 'DROP TABLE ' || names;
    PERFORM create_message_partition(family, suffixes[1], lower_bound, upper_bound) FROM unnest(ARRAY['messages', 'reactions']) family;
    RETURN true;
EXCEPTION WHEN lock_not_available THEN
    RETURN false;
END $$;

-- Merges two empty neighbours that end below the id `oldest`, or renews an empty partition that takes over 1 MB. Returns how many
-- partitions it has replaced.
CREATE FUNCTION merge_empty_partitions(oldest bigint) RETURNS integer LANGUAGE plpgsql AS $$
DECLARE
    chosen record;
BEGIN
    IF NOT pg_try_advisory_xact_lock(hashtext('extend_message_partitions')) THEN RETURN 0; END IF;
    WITH parts AS (
        SELECT suffix, lower_bound, lead(lower_bound) OVER (ORDER BY lower_bound NULLS FIRST) AS upper_bound
        FROM pg_partition_tree('messages'), substring(relid::text FROM '_(past|p[0-9]+)$') AS suffix,
            message_partition_start(substring(suffix FROM '[0-9]+')::bigint) AS lower_bound
        WHERE suffix IS NOT NULL
    ), empty AS MATERIALIZED (SELECT * FROM parts WHERE CASE WHEN upper_bound <= oldest THEN is_partition_empty(suffix) END)
    SELECT array_remove(ARRAY[a.suffix, b.suffix], NULL) AS suffixes, a.lower_bound, coalesce(b.upper_bound, a.upper_bound) AS upper_bound
    INTO chosen FROM empty a LEFT JOIN empty b ON b.lower_bound = a.upper_bound
    WHERE b.suffix IS NOT NULL
        OR pg_total_relation_size('messages_' || a.suffix) + pg_total_relation_size('reactions_' || a.suffix) > 1 << 20
    ORDER BY a.upper_bound LIMIT 1;
    IF NOT FOUND THEN RETURN 0; END IF;
    -- A busy server leaves the tables alone only for moments.
    FOR attempt IN 1 .. 100 LOOP
        IF replace_partitions(chosen.suffixes, chosen.lower_bound, chosen.upper_bound) THEN RETURN cardinality(chosen.suffixes); END IF;
        PERFORM pg_sleep(0.01);
    END LOOP;
    RETURN 0;
END $$;
