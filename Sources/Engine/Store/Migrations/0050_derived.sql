-- Other nodes accept the access token of an ended login for some seconds. It must not leave a credential behind in that time.
CREATE FUNCTION require_login(person bigint, login bigint) RETURNS void
LANGUAGE plpgsql AS $$
BEGIN
    -- A revocation takes the same row, so it comes wholly before or after the caller's transaction.
    PERFORM FROM users WHERE id = person FOR NO KEY UPDATE;
    IF EXISTS (SELECT FROM logins WHERE id = login AND ended_at IS NOT NULL) THEN
        RAISE integrity_constraint_violation USING MESSAGE = 'the login has ended', CONSTRAINT = 'login_ended';
    END IF;
END $$;

-- Who had a nickname when their membership ended. If they return, public pages do not show their account's name in its place.
CREATE TABLE lost_nicknames (
    user_id  bigint NOT NULL,
    guild_id bigint NOT NULL,
    PRIMARY KEY (user_id, guild_id)
);
CREATE INDEX lost_nicknames_guild ON lost_nicknames (guild_id);

-- Any author who has already left may have had one.
INSERT INTO lost_nicknames
SELECT a.author_id, a.guild_id FROM (
    SELECT DISTINCT m.author_id, c.guild_id FROM (
        SELECT channel_id AS id, guild_id FROM publications
        UNION ALL SELECT t.id, p.guild_id FROM publications p JOIN posts t ON t.forum_id = p.channel_id
    ) c JOIN messages m ON m.channel_id = c.id
) a JOIN users u ON u.id = a.author_id AND NOT u.is_bot AND NOT is_deleted_person(u.is_bot, u.username)
WHERE NOT EXISTS (SELECT FROM members WHERE guild_id = a.guild_id AND user_id = a.author_id);
ALTER TABLE lost_nicknames ADD FOREIGN KEY (guild_id) REFERENCES guilds ON DELETE CASCADE;

CREATE FUNCTION note_lost_nickname() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO lost_nicknames SELECT u.id, g.id FROM users u, guilds g
    WHERE u.id = OLD.user_id AND NOT u.is_bot AND NOT is_deleted_person(u.is_bot, u.username)
        AND g.id = OLD.guild_id AND g.deleted_at IS NULL
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER lost_nickname AFTER DELETE ON members FOR EACH ROW WHEN (OLD.nick IS NOT NULL) EXECUTE FUNCTION note_lost_nickname();
CREATE TRIGGER public_pages_of_new AFTER INSERT ON members FOR EACH ROW
    WHEN (has_publication(NEW.guild_id)) EXECUTE FUNCTION outdate_pages_of_row('user_id');

-- A person's archive has the titles of their threads, but none that somebody else wrote: they may have lost access before that.
CREATE INDEX channels_thread_owner ON channels (owner_id, id) WHERE guild_id IS NOT NULL AND owner_id IS NOT NULL;
ALTER TABLE threads ADD COLUMN renamed_by bigint;

-- The thread that an audit entry of action 111, THREAD_UPDATE, renames. The JSON may hold a NUL, which Postgres would refuse to parse.
CREATE FUNCTION renamed_thread(entry json) RETURNS bigint
LANGUAGE sql IMMUTABLE AS $$
    SELECT substring(entry::text FROM '"target_id":"([0-9]+)"')::bigint WHERE position('{"key":"name"' IN entry::text) > 0
$$;

CREATE FUNCTION note_rename() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    UPDATE threads SET renamed_by = NEW.user_id WHERE id = renamed_thread(NEW.body);
    RETURN NULL;
END $$;
CREATE TRIGGER renamed AFTER INSERT ON audit_entries FOR EACH ROW WHEN (NEW.action = 111) EXECUTE FUNCTION note_rename();

UPDATE threads t SET renamed_by = latest.user_id FROM (
    SELECT DISTINCT ON (1) renamed_thread(body) AS thread_id, user_id FROM audit_entries WHERE action = 111 ORDER BY 1, id DESC
) latest WHERE t.id = latest.thread_id;
