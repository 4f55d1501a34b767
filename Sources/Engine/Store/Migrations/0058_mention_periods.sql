-- A mention counts by what was true when it was sent.

-- For each recipient who was added to a group DM, its last message id before that.
ALTER TABLE channels ADD COLUMN joined_after jsonb;

-- When a member held roles: each from after one message id up to another. A role that is held and has no period always was.
-- The guild's id stands for @everyone.
ALTER TABLE members ADD COLUMN period_roles bigint[] NOT NULL DEFAULT '{}',
    ADD COLUMN period_starts bigint[] NOT NULL DEFAULT '{}', ADD COLUMN period_ends bigint[] NOT NULL DEFAULT '{}';

-- A period begins and ends at the role's newest mention, so no clock is involved, and a role that nobody mentions needs none.
CREATE FUNCTION note_role_periods() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
    endless CONSTANT bigint := 9223372036854775807;
    former  bigint[] := CASE WHEN TG_OP = 'UPDATE' THEN OLD.roles || OLD.guild_id ELSE '{}' END;
    held    bigint[] := NEW.roles || NEW.guild_id;
BEGIN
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
CREATE TRIGGER role_periods BEFORE UPDATE OF roles ON members FOR EACH ROW
    WHEN (OLD.roles <> NEW.roles) EXECUTE FUNCTION note_role_periods();
-- Ids may run ahead of `joined_at`. Imported members joined earlier.
CREATE TRIGGER role_periods_of_new BEFORE INSERT ON members FOR EACH ROW
    WHEN (NEW.joined_at > now() - interval '1 minute' AND NEW.period_roles = '{}') EXECUTE FUNCTION note_role_periods();
