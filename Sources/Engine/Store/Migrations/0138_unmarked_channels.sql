-- version 0.7, at the start
-- Any channel may be behind by a write from before the marks. This is a step of its own, so that it holds no lock that writers need.
INSERT INTO search_queue (channel_id, parent_id)
SELECT id, parent_id FROM channels
UNION ALL SELECT channel_id, NULL FROM search_cursors s WHERE NOT EXISTS (SELECT FROM channels WHERE id = s.channel_id);
