-- Most new members and roles need no period. One probe says so, without planning a query for each row.
CREATE OR REPLACE FUNCTION note_role_periods() RETURNS trigger
    LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan SET enable_seqscan = off AS $$
DECLARE
    endless CONSTANT bigint := 9223372036854775807;
    former  bigint[] := CASE WHEN TG_OP = 'UPDATE' THEN OLD.roles || OLD.guild_id ELSE '{}' END;
    held    bigint[] := NEW.roles || NEW.guild_id;
BEGIN
    -- Nothing counts from before joining anyway.
    PERFORM FROM mentions WHERE target_id = ANY (former || held)
        AND message_id >= (floor(date_part('epoch', NEW.joined_at) * 1000)::bigint - 1420070400000) << 22 LIMIT 1;
    IF NOT FOUND AND NEW.period_roles = '{}' THEN RETURN NEW; END IF;
    WITH changed AS (
        SELECT id, id = ANY (held) AS is_gained, coalesce((SELECT max(message_id) FROM mentions WHERE target_id = id), 0) AS newest
        FROM unnest(former || held) AS id WHERE (id = ANY (former)) <> (id = ANY (held))
    ), periods (id, after, up_to) AS (
        SELECT p.id, p.after, least(p.up_to, changed.newest)
        FROM unnest(NEW.period_roles, NEW.period_starts, NEW.period_ends) AS p (id, after, up_to) LEFT JOIN changed USING (id)
        UNION ALL SELECT id, newest, endless FROM changed WHERE is_gained AND newest > 0
        UNION ALL SELECT id, 0, newest FROM changed WHERE NOT is_gained AND id <> ALL (NEW.period_roles)
    )
    SELECT coalesce(array_agg(id), '{}'), coalesce(array_agg(after), '{}'), coalesce(array_agg(up_to), '{}')
    INTO NEW.period_roles, NEW.period_starts, NEW.period_ends
    -- At least the last 20 periods that have ended are kept.
    FROM (SELECT * FROM periods WHERE after < up_to ORDER BY up_to DESC LIMIT cardinality(held) + 20) kept;
    RETURN NEW;
END $$;
