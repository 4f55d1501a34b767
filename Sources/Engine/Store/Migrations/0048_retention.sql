-- Retention, who may create guilds, and where new accounts came from.

-- The guild's actor writes the policy. Nodes write `due` and the cursor (DueTable.swift).
CREATE TABLE retentions (
    guild_id        bigint      NOT NULL REFERENCES guilds ON DELETE CASCADE,
    -- 0: the guild's channels that have no row.
    channel_id      bigint      NOT NULL,
    message_seconds integer,
    file_seconds    integer,
    keeps_pinned    boolean     NOT NULL,
    -- A step that began before this time cannot move the cursor.
    changed_at      timestamptz NOT NULL DEFAULT clock_timestamp(),
    due             timestamptz DEFAULT now(),
    -- The last message that this pass has reached.
    after_channel   bigint      NOT NULL DEFAULT 0,
    after_message   bigint      NOT NULL DEFAULT 0,
    PRIMARY KEY (guild_id, channel_id)
);
CREATE INDEX retentions_due ON retentions (due, guild_id, channel_id) WHERE due IS NOT NULL;

-- An older node would not tell members that messages expire, and its bridge would delete them on Discord.
CREATE FUNCTION require_retention_readers() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE schema_migrations SET oldest_reader = number WHERE name = 'retention' AND oldest_reader < number;
    RETURN NULL;
END $$;
CREATE TRIGGER readers AFTER INSERT ON retentions FOR EACH ROW EXECUTE FUNCTION require_retention_readers();

-- Who may create guilds while `guilds.creation` is restricted, besides the administrators.
CREATE TABLE guild_creators (
    user_id bigint NOT NULL PRIMARY KEY
);

-- Logins have an address too, but they are purged a day after a lock.
CREATE TABLE account_origins (
    user_id    bigint      NOT NULL PRIMARY KEY,
    created_at timestamptz NOT NULL DEFAULT now(),
    address    inet,
    invite     text COLLATE "C"
);
CREATE INDEX account_origins_age ON account_origins (created_at);

CREATE FUNCTION forget_origin() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM account_origins WHERE user_id = NEW.id;
    DELETE FROM guild_creators WHERE user_id = NEW.id;
    RETURN NULL;
END $$;
CREATE TRIGGER origin_of_deleted AFTER UPDATE OF username ON users FOR EACH ROW
    WHEN (is_deleted_person(NEW.is_bot, NEW.username)) EXECUTE FUNCTION forget_origin();
