-- When people last used the server, for prunes. Logins cannot tell: they are removed after a log-out, and a connection may outlast them.
CREATE TABLE last_seen (
    user_id bigint      NOT NULL PRIMARY KEY,
    seen_at timestamptz NOT NULL
);

-- Nothing is known of the time before, so every member counts as seen now. This comes first, so that it holds no lock on another table.
INSERT INTO last_seen SELECT DISTINCT user_id, now() FROM members;

CREATE FUNCTION follow_logins() RETURNS trigger
    LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO last_seen VALUES (NEW.user_id, now()) ON CONFLICT (user_id) DO UPDATE SET seen_at = now();
    RETURN NULL;
END $$;
CREATE TRIGGER last_seen AFTER INSERT OR UPDATE OF last_used_at ON logins FOR EACH ROW EXECUTE FUNCTION follow_logins();

-- The roles that may use an emoji; none means every member. A message with another guild's emoji looks for it in the index.
ALTER TABLE emojis ADD COLUMN roles bigint[] NOT NULL DEFAULT '{}';
CREATE INDEX emojis_restricted ON emojis (id) WHERE roles <> '{}';

-- Their pictures are files under their ids, kept and removed like those of a guild's emoji.
CREATE TABLE application_emojis (
    id             bigint  NOT NULL PRIMARY KEY,
    application_id bigint  NOT NULL REFERENCES applications ON DELETE CASCADE,
    creator_id     bigint  NOT NULL,
    animated       boolean NOT NULL,
    name           text    COLLATE "C" NOT NULL,
    UNIQUE (application_id, name)
);
CREATE TRIGGER pictures AFTER INSERT OR DELETE ON application_emojis FOR EACH ROW EXECUTE FUNCTION follow_emojis();

ALTER TABLE guilds ADD COLUMN invites_disabled_until timestamptz, ADD COLUMN dms_disabled_until timestamptz;
