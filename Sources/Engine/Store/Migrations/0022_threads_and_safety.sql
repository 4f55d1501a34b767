-- A thread is a row of channels, of kind 10, 11 or 12, and a row here.
CREATE TABLE threads (
    id            bigint      NOT NULL PRIMARY KEY REFERENCES channels ON DELETE CASCADE,
    created_at    timestamptz NOT NULL,
    changed_at    timestamptz NOT NULL,
    -- The counts hold up to this message. Later ones are counted when the guild is loaded, so a message costs no update here.
    counted_up_to bigint      NOT NULL DEFAULT 0,
    message_count bigint      NOT NULL DEFAULT 0,
    total_sent    bigint      NOT NULL DEFAULT 0,
    idle_minutes  integer     NOT NULL DEFAULT 1440,
    archived      boolean     NOT NULL DEFAULT false,
    locked        boolean     NOT NULL DEFAULT false,
    invitable     boolean     NOT NULL DEFAULT true
);

-- An older node cannot load a guild that has a thread. From the first thread on it therefore refuses to start, and says why.
CREATE FUNCTION require_thread_readers() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF NOT EXISTS (SELECT FROM threads) THEN
        UPDATE schema_migrations SET oldest_reader = 22 WHERE number = 22;
    END IF;
    RETURN NEW;
END
$$;
CREATE TRIGGER first_thread BEFORE INSERT ON threads FOR EACH ROW EXECUTE FUNCTION require_thread_readers();

CREATE TABLE thread_members (
    thread_id bigint      NOT NULL REFERENCES threads ON DELETE CASCADE,
    user_id   bigint      NOT NULL,
    joined_at timestamptz NOT NULL,
    PRIMARY KEY (thread_id, user_id)
);

CREATE TABLE audit_entries (
    guild_id bigint   NOT NULL REFERENCES guilds ON DELETE CASCADE,
    id       bigint   NOT NULL,
    user_id  bigint,
    action   smallint NOT NULL,
    -- The entry as the API shows it.
    body     json     NOT NULL,
    PRIMARY KEY (guild_id, id)
);
-- For the purge.
CREATE INDEX audit_entries_age ON audit_entries (id);

CREATE TABLE moderation_rules (
    guild_id bigint NOT NULL REFERENCES guilds ON DELETE CASCADE,
    id       bigint NOT NULL,
    -- The rule as the API shows it.
    body     json   NOT NULL,
    PRIMARY KEY (guild_id, id)
);

-- Limits for new members, and the lockdown. A guild without a row has neither.
CREATE TABLE guild_safety (
    guild_id bigint NOT NULL PRIMARY KEY REFERENCES guilds ON DELETE CASCADE,
    -- The settings as the API shows them.
    body     json   NOT NULL
);
