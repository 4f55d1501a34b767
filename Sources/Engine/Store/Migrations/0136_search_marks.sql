-- version 0.7, at the start
-- Every batch begins with this table. So none is open from here on, and none can deadlock with the locks for the triggers.
LOCK TABLE lanes IN SHARE MODE;

-- The channels that were written to lately. Each channel whose index is behind is here or in search_queue. Triggers fill both, so they
-- also see imports and older nodes. A channel may have several rows, so that no writer waits for another.
CREATE TABLE search_marks (
    channel_id bigint NOT NULL,
    id         bigint GENERATED ALWAYS AS IDENTITY,
    -- Only a thread's.
    parent_id  bigint,
    PRIMARY KEY (channel_id, id)
);
CREATE INDEX search_marks_parent ON search_marks (parent_id) WHERE parent_id IS NOT NULL;

-- The lock keeps a mark until its writer has committed, so whoever removes it sees that write afterwards.
CREATE FUNCTION mark_for_search() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
    unmarked bigint[] := ARRAY(SELECT channel_id FROM added a WHERE NOT EXISTS (
        SELECT FROM search_marks WHERE channel_id = a.channel_id ORDER BY id DESC FOR KEY SHARE SKIP LOCKED));
BEGIN
    IF unmarked <> '{}' THEN
        INSERT INTO search_marks (channel_id, parent_id)
        SELECT channel, (SELECT parent_id FROM channels WHERE id = channel AND kind IN (10, 11, 12))
        FROM (SELECT DISTINCT unnest(unmarked) AS channel) c;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER search AFTER INSERT ON messages REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION mark_for_search();
CREATE TRIGGER search AFTER INSERT ON channel_log REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION mark_for_search();

-- The index passes over a channel while it is deleted for good, and over a log entry that is purged.
CREATE TRIGGER search_of_returned AFTER UPDATE OF deleted_at, is_kept ON channels FOR EACH ROW
    WHEN (OLD.deleted_at IS NOT NULL AND NOT OLD.is_kept AND (NEW.deleted_at IS NULL OR NEW.is_kept)) EXECUTE FUNCTION queue_for_search();

CREATE FUNCTION queue_purged_log() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
    INSERT INTO search_queue (channel_id, parent_id) SELECT id, parent_id FROM channels
    WHERE id = NEW.channel_id AND NEW.seq > (SELECT log_seq FROM search_cursors WHERE channel_id = NEW.channel_id);
    RETURN NULL;
END $$;
CREATE TRIGGER search AFTER INSERT OR UPDATE OF seq ON channel_floors FOR EACH ROW EXECUTE FUNCTION queue_purged_log();
