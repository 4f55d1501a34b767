CREATE TABLE webhooks (
    id         bigint NOT NULL PRIMARY KEY,
    guild_id   bigint NOT NULL,
    channel_id bigint NOT NULL REFERENCES channels ON DELETE CASCADE,
    creator_id bigint NOT NULL,
    name       text   NOT NULL,
    avatar     text,
    -- Not hashed: libraries find a webhook's address again by listing the channel's webhooks.
    token      text   NOT NULL
);
CREATE INDEX webhooks_guild ON webhooks (guild_id);
CREATE INDEX webhooks_channel ON webhooks (channel_id);
CREATE INDEX webhooks_avatar ON webhooks (avatar) WHERE avatar IS NOT NULL;

-- The avatars that webhooks have had in a channel. Messages show them after the webhook has changed or gone, so they go with the channel.
CREATE TABLE webhook_pictures (
    channel_id bigint NOT NULL REFERENCES channels ON DELETE CASCADE,
    picture    text   NOT NULL,
    PRIMARY KEY (channel_id, picture)
);
CREATE INDEX webhook_pictures_picture ON webhook_pictures (picture);

CREATE TRIGGER pictures AFTER INSERT OR UPDATE OR DELETE ON webhooks FOR EACH ROW EXECUTE FUNCTION follow_pictures('avatar');
CREATE TRIGGER pictures AFTER DELETE ON webhook_pictures FOR EACH ROW EXECUTE FUNCTION follow_pictures('picture');

CREATE INDEX IF NOT EXISTS channels_icon ON channels (icon) WHERE icon IS NOT NULL;
CREATE OR REPLACE FUNCTION is_picture_shown(picture text) RETURNS boolean
    LANGUAGE sql STABLE AS $$
    SELECT EXISTS (SELECT FROM users WHERE avatar = $1) OR EXISTS (SELECT FROM users WHERE banner = $1)
        OR EXISTS (SELECT FROM guilds WHERE icon = $1) OR EXISTS (SELECT FROM guilds WHERE splash = $1)
        OR EXISTS (SELECT FROM guilds WHERE banner = $1) OR EXISTS (SELECT FROM members WHERE avatar = $1)
        OR EXISTS (SELECT FROM members WHERE banner = $1) OR EXISTS (SELECT FROM roles WHERE icon = $1)
        OR EXISTS (SELECT FROM applications WHERE icon = $1) OR EXISTS (SELECT FROM channels WHERE icon = $1)
        OR EXISTS (SELECT FROM webhooks WHERE avatar = $1) OR EXISTS (SELECT FROM webhook_pictures p WHERE p.picture = $1)
$$;

-- The tally of a poll. Its question and answers stand in its message.
CREATE TABLE polls (
    channel_id bigint   NOT NULL REFERENCES channels ON DELETE CASCADE,
    message_id bigint   NOT NULL,
    -- When a node is to close it; null once it is closed.
    due        timestamptz,
    -- The votes for answer 1, 2 and so on, so that no reader counts rows.
    counts     bigint[] NOT NULL DEFAULT '{}',
    PRIMARY KEY (channel_id, message_id)
);
CREATE INDEX polls_due ON polls (due) WHERE due IS NOT NULL;

CREATE TABLE poll_votes (
    channel_id bigint   NOT NULL,
    message_id bigint   NOT NULL,
    user_id    bigint   NOT NULL,
    answers    bigint[] NOT NULL,
    PRIMARY KEY (channel_id, message_id, user_id),
    FOREIGN KEY (channel_id, message_id) REFERENCES polls ON DELETE CASCADE
);

CREATE FUNCTION forget_poll() RETURNS trigger
    LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM polls WHERE channel_id = OLD.channel_id AND message_id = OLD.id;
    RETURN NULL;
END $$;
CREATE TRIGGER poll_of_deleted AFTER UPDATE OF deleted_seq ON messages FOR EACH ROW
    WHEN (NEW.deleted_seq IS NOT NULL AND position('"poll":'::bytea IN OLD.extras) > 0) EXECUTE FUNCTION forget_poll();

-- Earlier versions let everybody who may write send a poll. SEND_POLLS for @everyone keeps that so.
UPDATE roles SET permissions = permissions | (1::bigint << 49) WHERE id = guild_id;
