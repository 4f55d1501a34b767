-- version 0.7, at the start
-- A membership says where its thread stood when it was unloaded, so that READY finds a person's unread threads without a look into each.
-- A thread is loaded again before its log grows. Null means that one must look.
ALTER TABLE thread_members ADD last_message_id bigint, ADD archived_at timestamptz;

CREATE FUNCTION note_thread_end() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
    IF NOT NEW.is_unloaded THEN
        UPDATE thread_members SET last_message_id = NULL, archived_at = NULL WHERE thread_id = NEW.id AND archived_at IS NOT NULL;
        RETURN NULL;
    END IF;
    -- Null is always right, so it waits for no lock.
    UPDATE thread_members SET (last_message_id, archived_at) = (
        SELECT greatest(t.counted_up_to, (SELECT max(id) FROM messages WHERE channel_id = t.id AND id > t.counted_up_to)), t.changed_at
        FROM threads t WHERE t.id = NEW.id)
    WHERE thread_id = NEW.id AND user_id = ANY (ARRAY(
        SELECT user_id FROM thread_members WHERE thread_id = NEW.id AND archived_at IS NULL FOR NO KEY UPDATE SKIP LOCKED));
    RETURN NULL;
END $$;

CREATE TRIGGER thread_end AFTER UPDATE OF is_unloaded ON channels FOR EACH ROW
WHEN (NEW.is_unloaded <> OLD.is_unloaded AND NEW.kind IN (10, 11, 12)) EXECUTE FUNCTION note_thread_end();

CREATE INDEX thread_members_ends ON thread_members (user_id) INCLUDE (thread_id, last_message_id, archived_at);
