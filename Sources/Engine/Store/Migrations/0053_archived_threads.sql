-- Every archived thread may now be unloaded, as posts are. Lists of them are read from here.
ALTER TABLE threads ADD COLUMN parent_id bigint, ADD COLUMN is_private boolean;
UPDATE threads t SET parent_id = c.parent_id, is_private = c.kind = 12 FROM channels c WHERE c.id = t.id;
CREATE INDEX threads_archived ON threads (parent_id, is_private, changed_at, id) WHERE archived;

-- Neither ever changes. A trigger copies them, because older nodes insert threads too.
CREATE FUNCTION copy_thread_parent() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    SELECT parent_id, kind = 12 INTO NEW.parent_id, NEW.is_private FROM channels WHERE id = NEW.id;
    RETURN NEW;
END $$;
CREATE TRIGGER parent BEFORE INSERT ON threads FOR EACH ROW WHEN (NEW.parent_id IS NULL) EXECUTE FUNCTION copy_thread_parent();

-- An older node cannot find an unloaded thread that is no post. From the first one on it therefore refuses to start, and says why.
-- Whoever holds the row is raising it already.
CREATE FUNCTION require_unloaded_thread_readers() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE schema_migrations SET oldest_reader = number WHERE number = (
        SELECT number FROM schema_migrations WHERE name = 'archived_threads' AND oldest_reader < number
            AND NOT EXISTS (SELECT FROM posts WHERE id = NEW.id) FOR UPDATE SKIP LOCKED);
    RETURN NULL;
END $$;
CREATE TRIGGER first_unloaded_thread AFTER UPDATE OF is_unloaded ON channels FOR EACH ROW
    WHEN (NEW.is_unloaded) EXECUTE FUNCTION require_unloaded_thread_readers();

-- A deleted channel's unloaded threads are marked as deleted in pieces. An older node may remove the channel's row before that ends.
CREATE INDEX channels_threads ON channels (parent_id, id) WHERE deleted_at IS NULL AND kind IN (10, 11, 12);
CREATE FUNCTION delete_remaining_threads() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE channels SET deleted_at = now() WHERE parent_id = OLD.id AND deleted_at IS NULL AND kind IN (10, 11, 12);
    RETURN NULL;
END $$;
CREATE TRIGGER remaining_threads AFTER DELETE ON channels FOR EACH ROW
    WHEN (OLD.deleted_at IS NOT NULL AND OLD.kind IN (0, 5, 15, 16)) EXECUTE FUNCTION delete_remaining_threads();
