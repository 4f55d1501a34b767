-- A forum is a row of channels, of kind 15 or 16. A post is a thread of a forum, with a row in posts.

ALTER TABLE channels
    -- A forum's settings, as the API shows them.
    ADD COLUMN forum       json,
    -- An archived post that is not loaded with its guild. It is cleared before the post's log grows.
    ADD COLUMN is_unloaded boolean NOT NULL DEFAULT false;
CREATE INDEX channels_loaded ON channels (guild_id, id) WHERE guild_id IS NOT NULL AND NOT is_unloaded;

-- An older node cannot load a guild that has a forum. From the first one on it therefore refuses to start, and says why.
CREATE FUNCTION require_forum_readers() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE schema_migrations SET oldest_reader = number WHERE name = 'forums' AND oldest_reader < number;
    RETURN NEW;
END
$$;
CREATE TRIGGER first_forum BEFORE INSERT ON channels FOR EACH ROW
    WHEN (NEW.kind IN (15, 16)) EXECUTE FUNCTION require_forum_readers();

-- All that a list of posts is filtered and sorted by, so that it reads no other table.
CREATE TABLE posts (
    id              bigint   NOT NULL PRIMARY KEY REFERENCES threads ON DELETE CASCADE,
    forum_id        bigint   NOT NULL,
    -- Exact while the post is unloaded. Otherwise the newest message is looked up, so a message costs no update here.
    last_message_id bigint   NOT NULL,
    answer_id       bigint,
    archived_at     timestamptz,
    is_pinned       boolean  NOT NULL,
    -- Also those that the forum has removed since.
    tags            bigint[] NOT NULL
);
CREATE INDEX posts_created ON posts (forum_id, id);
CREATE INDEX posts_activity ON posts (forum_id, last_message_id, id);
CREATE INDEX posts_archived ON posts (forum_id, archived_at, id);
CREATE INDEX posts_tags ON posts USING gin (tags) WITH (fastupdate = off);

CREATE FUNCTION forget_answer() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE posts SET answer_id = NULL WHERE id = OLD.channel_id AND answer_id = OLD.id;
    RETURN NULL;
END
$$;
CREATE TRIGGER answer_of_deleted AFTER UPDATE OF deleted_seq ON messages FOR EACH ROW
    WHEN (NEW.deleted_seq IS NOT NULL) EXECUTE FUNCTION forget_answer();

-- A report stays with the forum's moderators, also when the author deletes the post.
ALTER TABLE reports ADD COLUMN forum_id bigint;
CREATE FUNCTION note_forum() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.forum_id := coalesce(NEW.forum_id, (SELECT forum_id FROM posts WHERE id = NEW.channel_id));
    RETURN NEW;
END
$$;
CREATE TRIGGER forum BEFORE INSERT ON reports FOR EACH ROW EXECUTE FUNCTION note_forum();

-- For the posts that somebody follows.
CREATE INDEX thread_members_user ON thread_members (user_id);

-- Part of the search index: a post's title, and its title with its first message. Both have a term for the forum.
CREATE TABLE search_posts (
    post_id bigint   NOT NULL PRIMARY KEY REFERENCES channels ON DELETE CASCADE,
    title   tsvector NOT NULL,
    terms   tsvector NOT NULL
);
CREATE INDEX search_posts_title ON search_posts USING gin (title) WITH (gin_pending_list_limit = 256);
CREATE INDEX search_posts_terms ON search_posts USING gin (terms) WITH (gin_pending_list_limit = 256);
