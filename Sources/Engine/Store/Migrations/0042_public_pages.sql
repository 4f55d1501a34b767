-- The channels that visitors may read.
CREATE TABLE publications (
    channel_id    bigint      NOT NULL PRIMARY KEY REFERENCES channels ON DELETE CASCADE,
    guild_id      bigint      NOT NULL,
    -- Posts and messages up to this id were written before the channel was published.
    after_id      bigint      NOT NULL,
    published_at  timestamptz NOT NULL,
    includes_past boolean     NOT NULL,
    invite_code   text COLLATE "C"
);
CREATE INDEX publications_guild ON publications (guild_id);
CREATE INDEX posts_pinned ON posts (forum_id) WHERE is_pinned;

CREATE FUNCTION has_publication(guild bigint) RETURNS boolean
LANGUAGE sql STABLE AS $$ SELECT EXISTS (SELECT FROM publications WHERE guild_id = guild) $$;

-- An older node would not tell writers that a channel is public. From the first publication on it therefore refuses to start.
CREATE FUNCTION require_publication_readers() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE schema_migrations SET oldest_reader = number WHERE name = 'public_pages' AND oldest_reader < number;
    RETURN NULL;
END $$;
CREATE TRIGGER readers AFTER INSERT ON publications FOR EACH ROW EXECUTE FUNCTION require_publication_readers();

-- Settings are compact JSON that may hold a NUL, which Postgres would refuse to parse. The API also takes "true" in any case.
CREATE FUNCTION withholds_name(settings bytea) RETURNS boolean
LANGUAGE sql STABLE AS $$
    SELECT coalesce(position('"hide_public_name":'::bytea IN settings) > 0
        AND convert_from(settings, 'UTF8') ~* '"hide_public_name":"?true', false)
$$;

-- What outdates cached pages. Triggers write it in the transaction of the change, and a node reads it before it serves a cached page.
-- Transactions never share a row, so no lane waits for another here.
CREATE TABLE public_changes (
    transaction_id xid8        NOT NULL DEFAULT pg_current_xact_id(),
    -- A guild, channel, post or user; 0 for every page, and 1 for the list of publications.
    subject        bigint      NOT NULL,
    created_at     timestamptz NOT NULL DEFAULT clock_timestamp(),
    PRIMARY KEY (transaction_id, subject)
);

CREATE FUNCTION outdate_pages(VARIADIC subjects bigint[]) RETURNS void
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO public_changes (subject) SELECT unnest(subjects) ON CONFLICT DO NOTHING;
END $$;

-- Its arguments are subjects, or the columns that hold them.
CREATE FUNCTION outdate_pages_of_row() RETURNS trigger
LANGUAGE plpgsql AS $$
DECLARE
    changed  jsonb := to_jsonb(CASE TG_OP WHEN 'DELETE' THEN OLD ELSE NEW END);
    argument text;
BEGIN
    FOREACH argument IN ARRAY TG_ARGV LOOP
        PERFORM outdate_pages(coalesce(changed ->> argument, argument)::bigint);
    END LOOP;
    RETURN NULL;
END $$;

CREATE TRIGGER public_pages AFTER INSERT OR UPDATE OR DELETE ON shared_settings FOR EACH ROW EXECUTE FUNCTION outdate_pages_of_row('0');
CREATE TRIGGER public_pages AFTER INSERT OR UPDATE OR DELETE ON publications FOR EACH ROW
    EXECUTE FUNCTION outdate_pages_of_row('1', 'guild_id', 'channel_id');
CREATE TRIGGER public_pages AFTER UPDATE ON guilds FOR EACH ROW
    WHEN ((OLD.name, OLD.icon, OLD.description, OLD.preferred_locale, OLD.deleted_at)
        IS DISTINCT FROM (NEW.name, NEW.icon, NEW.description, NEW.preferred_locale, NEW.deleted_at))
    EXECUTE FUNCTION outdate_pages_of_row('id');
CREATE TRIGGER public_pages AFTER DELETE ON invites FOR EACH ROW
    WHEN (has_publication(OLD.guild_id)) EXECUTE FUNCTION outdate_pages_of_row('guild_id');

-- Names.
CREATE TRIGGER public_pages AFTER UPDATE ON users FOR EACH ROW
    WHEN ((OLD.username, OLD.global_name) IS DISTINCT FROM (NEW.username, NEW.global_name)) EXECUTE FUNCTION outdate_pages_of_row('id');
CREATE TRIGGER public_pages_of_changed AFTER UPDATE OF nick ON members FOR EACH ROW
    WHEN (OLD.nick IS DISTINCT FROM NEW.nick AND has_publication(OLD.guild_id)) EXECUTE FUNCTION outdate_pages_of_row('user_id');
CREATE TRIGGER public_pages_of_removed AFTER DELETE ON members FOR EACH ROW
    WHEN (has_publication(OLD.guild_id)) EXECUTE FUNCTION outdate_pages_of_row('user_id');
CREATE TRIGGER public_pages_of_new AFTER INSERT ON user_settings FOR EACH ROW
    WHEN (withholds_name(NEW.settings)) EXECUTE FUNCTION outdate_pages_of_row('user_id');
CREATE TRIGGER public_pages_of_changed AFTER UPDATE ON user_settings FOR EACH ROW
    WHEN (withholds_name(OLD.settings) <> withholds_name(NEW.settings)) EXECUTE FUNCTION outdate_pages_of_row('user_id');

-- Channels, posts and messages count only where they are published. They share their lane with the publication, which orders the two.
CREATE FUNCTION outdate_pages_of_channel() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (SELECT FROM publications WHERE channel_id = NEW.id) THEN
        PERFORM outdate_pages(NEW.guild_id);
    ELSIF EXISTS (SELECT FROM publications WHERE channel_id = NEW.parent_id) THEN
        PERFORM outdate_pages(NEW.id, NEW.parent_id);
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER public_pages AFTER UPDATE ON channels FOR EACH ROW
    WHEN ((OLD.name, OLD.topic, OLD.kind, OLD.nsfw, OLD.forum::text, OLD.deleted_at)
        IS DISTINCT FROM (NEW.name, NEW.topic, NEW.kind, NEW.nsfw, NEW.forum::text, NEW.deleted_at))
    EXECUTE FUNCTION outdate_pages_of_channel();

CREATE FUNCTION outdate_pages_of_post() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    PERFORM outdate_pages(NEW.id, NEW.forum_id) FROM publications WHERE channel_id = NEW.forum_id;
    RETURN NULL;
END $$;
CREATE TRIGGER public_pages_of_new AFTER INSERT ON posts FOR EACH ROW EXECUTE FUNCTION outdate_pages_of_post();
CREATE TRIGGER public_pages_of_changed AFTER UPDATE ON posts FOR EACH ROW
    WHEN ((OLD.answer_id, OLD.is_pinned, OLD.tags) IS DISTINCT FROM (NEW.answer_id, NEW.is_pinned, NEW.tags))
    EXECUTE FUNCTION outdate_pages_of_post();

-- New messages fire no trigger: a node compares the channel's newest id instead.
CREATE FUNCTION outdate_pages_of_message() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    PERFORM outdate_pages(c.id) FROM channels c JOIN publications p ON p.channel_id IN (c.id, c.parent_id) WHERE c.id = OLD.channel_id;
    RETURN NULL;
END $$;
CREATE TRIGGER public_pages AFTER UPDATE OR DELETE ON messages FOR EACH ROW
    WHEN (OLD.deleted_seq IS NULL) EXECUTE FUNCTION outdate_pages_of_message();
