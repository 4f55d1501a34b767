-- The server mutes of people who have left their guild. Their personal denials stay in overwrites.
CREATE TABLE absent_mutes (
    guild_id bigint      NOT NULL REFERENCES guilds ON DELETE CASCADE,
    user_id  bigint      NOT NULL,
    left_at  timestamptz NOT NULL,
    mute     boolean     NOT NULL,
    deaf     boolean     NOT NULL,
    PRIMARY KEY (guild_id, user_id)
);

-- For the deletion of an account.
CREATE INDEX absent_mutes_user ON absent_mutes (user_id);
CREATE INDEX overwrites_member ON overwrites (target_id) WHERE target_kind = 1;

CREATE FUNCTION forget_restrictions() RETURNS trigger
    LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM absent_mutes WHERE user_id = OLD.id;
    DELETE FROM overwrites WHERE target_id = OLD.id AND target_kind = 1;
    RETURN NULL;
END $$;
CREATE TRIGGER restrictions_of_deleted AFTER UPDATE OF username ON users FOR EACH ROW
    WHEN (is_deleted_person(NEW.is_bot, NEW.username)) EXECUTE FUNCTION forget_restrictions();
-- A bot has its application's id.
CREATE TRIGGER restrictions_of_deleted AFTER DELETE ON applications FOR EACH ROW EXECUTE FUNCTION forget_restrictions();

ALTER TABLE threads ADD COLUMN unarchived_by bigint;

-- Memberships that are about to be committed. Guilds admit people independently, so each reserves its place under the person's limit
-- first. The membership's own statement takes the row; that of a failed one expires.
CREATE TABLE guild_reservations (
    user_id    bigint      NOT NULL,
    guild_id   bigint      NOT NULL,
    expires_at timestamptz NOT NULL,
    PRIMARY KEY (user_id, guild_id)
);

-- False: the account has `most` other guilds and reservations. It runs outside the lanes, which must not wait for each other's locks.
CREATE FUNCTION reserve_guild(account bigint, guild bigint, most integer) RETURNS boolean
    LANGUAGE plpgsql AS $$
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('reserve_guild'), hashint8(account));
    -- The membership's commit flushes this one too.
    PERFORM set_config('synchronous_commit', 'off', true);
    DELETE FROM guild_reservations WHERE (user_id, guild_id) IN (
        SELECT user_id, guild_id FROM guild_reservations WHERE expires_at < now() FOR UPDATE SKIP LOCKED);
    -- Two minutes are longer than a lane holds a change.
    INSERT INTO guild_reservations
    SELECT account, guild, now() + interval '2 minutes' FROM (
        SELECT m.guild_id FROM members m
        WHERE m.user_id = account AND (SELECT g.deleted_at IS NULL FROM guilds g WHERE g.id = m.guild_id)
        UNION SELECT r.guild_id FROM guild_reservations r WHERE r.user_id = account
    ) held WHERE held.guild_id <> guild HAVING count(*) < most
    ON CONFLICT (user_id, guild_id) DO UPDATE SET expires_at = excluded.expires_at;
    RETURN FOUND;
END $$;

-- The request that uploaded a file was refused. True: nothing else needs the file, and for a minute nobody can upload it again, so
-- that the caller can remove it.
CREATE FUNCTION abandon_upload(file text) RETURNS boolean
    LANGUAGE plpgsql AS $$
BEGIN
    UPDATE files SET holds = greatest(holds - 1, 0) WHERE name = file AND removal = 0;
    -- A statement of its own, which sees what the holder of the row's lock has committed.
    UPDATE files SET removal = 1, due = now() + interval '1 minute'
    WHERE name = file AND removal = 0 AND holds = 0 AND NOT is_picture_shown(file);
    RETURN FOUND;
END $$;
