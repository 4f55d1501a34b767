-- When a conversation was last opened or had a message, to the hour. A list that exceeds its limit keeps the most recent ones.
ALTER TABLE dm_members ADD COLUMN active_at timestamptz NOT NULL DEFAULT '-infinity';
ALTER TABLE dm_members ALTER COLUMN active_at SET DEFAULT now();

-- Only the lists of people who are near the limit need their past.
UPDATE dm_members d
SET active_at = to_timestamp(1420070400 + (coalesce(
    (SELECT id FROM messages WHERE channel_id = d.channel_id ORDER BY id DESC LIMIT 1), d.channel_id) >> 22) / 1000)
WHERE d.user_id IN (
    SELECT user_id FROM dm_members JOIN users ON users.id = user_id WHERE NOT is_bot GROUP BY user_id HAVING count(*) > 500);

CREATE INDEX dm_members_active ON dm_members (user_id, is_open, active_at, channel_id);
