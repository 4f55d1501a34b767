-- version 0.7, at the start
-- A post has a state. The columns may be null, because `deleted_items` keeps rows that lack them.
ALTER TABLE posts ADD COLUMN is_closed boolean, ADD COLUMN duplicate_of bigint, ADD COLUMN awaits_author boolean;

-- Whether another person than its author wrote a post's last message. `GuildHome.wrote` applies the same rule to a new message.
CREATE FUNCTION awaits_author(post bigint, author bigint, newest bigint) RETURNS boolean
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN coalesce((
        SELECT m.author_id IS DISTINCT FROM author FROM (
            SELECT author_id, kind, deleted_seq FROM messages WHERE channel_id = post AND id > post AND id <= newest
            ORDER BY id DESC LIMIT 1000) m
        WHERE m.deleted_seq IS NULL AND m.kind IN (0, 19, 20, 23)
            AND (m.author_id = author OR (SELECT NOT is_bot FROM users WHERE id = m.author_id))
        LIMIT 1), false);
END $$;

-- The numbers are those of `PostState`.
CREATE FUNCTION post_state(duplicate_of bigint, answer_id bigint, is_closed boolean, archived_at timestamptz, awaits_author boolean)
RETURNS integer LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE WHEN duplicate_of IS NOT NULL THEN 3 WHEN answer_id IS NOT NULL THEN 2
        WHEN is_closed AND archived_at IS NOT NULL THEN 4 WHEN awaits_author THEN 1 ELSE 0 END
$$;

-- A message writes nothing to `posts`. Its column is renewed when the post is unloaded, and no message changes after that.
-- An imported post is unloaded from the start, and is marked once more after its messages have come.
CREATE FUNCTION store_awaits_author() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE posts SET awaits_author = awaits_author IS NOT TRUE
    WHERE id = NEW.id AND (awaits_author IS TRUE) <> awaits_author(id, NEW.owner_id, last_message_id);
    RETURN NULL;
END $$;
CREATE TRIGGER post_unloaded AFTER UPDATE OF is_unloaded ON channels FOR EACH ROW
    WHEN (NEW.is_unloaded AND NEW.kind = 11) EXECUTE FUNCTION store_awaits_author();

-- Archived posts have been shown as closed so far. Only those of the last week are taken to be still open.
UPDATE posts p SET is_closed = true FROM threads t
WHERE t.id = p.id AND p.archived_at IS NOT NULL AND (t.locked OR p.archived_at < now() - interval '7 days');
UPDATE posts p SET awaits_author = awaits_author(p.id, (SELECT owner_id FROM channels WHERE id = p.id), p.last_message_id)
WHERE p.is_closed IS NULL;

CREATE INDEX posts_state ON posts (forum_id, post_state(duplicate_of, answer_id, is_closed, archived_at, awaits_author));
