-- version 0.7, at the start
-- Does what `note_thread_end` does, for the threads that were unloaded before it. As a step of its own, it locks no table.
-- The sort makes Postgres read all messages before it locks a row. A thread that has changed since then is left to the trigger.
WITH ends AS MATERIALIZED (
    SELECT t.id, c.xmin AS row_version, t.changed_at, greatest(t.counted_up_to, (
        SELECT max(m.id) FROM messages m WHERE m.channel_id = t.id AND m.id > t.counted_up_to
            AND (m.id >= (SELECT l.complete_below FROM message_span_limit l WHERE l.id)
                OR m.id <= (SELECT span.last_id FROM message_spans span WHERE span.channel_id = t.id)))) AS last_message_id
    FROM threads t JOIN channels c USING (id) WHERE c.is_unloaded ORDER BY last_message_id),
free AS MATERIALIZED (
    SELECT m.thread_id, m.user_id, ends.last_message_id, ends.changed_at
    FROM ends JOIN channels c ON c.id = ends.id AND c.xmin = ends.row_version JOIN thread_members m ON m.thread_id = ends.id
    WHERE m.archived_at IS NULL FOR SHARE OF c SKIP LOCKED FOR NO KEY UPDATE OF m SKIP LOCKED)
UPDATE thread_members m SET last_message_id = free.last_message_id, archived_at = free.changed_at
FROM free WHERE m.thread_id = free.thread_id AND m.user_id = free.user_id;
