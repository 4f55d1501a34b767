-- Scheduled events. Their guild keeps them in memory, so only what Postgres itself needs has a column.
CREATE TABLE guild_events (
    guild_id bigint NOT NULL REFERENCES guilds ON DELETE CASCADE,
    id       bigint NOT NULL,
    -- When the guild is to be told that a reminder or a change of status is due.
    due      timestamptz,
    image    text,
    body     json   NOT NULL,
    PRIMARY KEY (guild_id, id)
);
CREATE INDEX guild_events_due ON guild_events (due) WHERE due IS NOT NULL;
CREATE INDEX guild_events_image ON guild_events (image) WHERE image IS NOT NULL;
CREATE TRIGGER pictures AFTER INSERT OR UPDATE OF image OR DELETE ON guild_events FOR EACH ROW
    EXECUTE FUNCTION follow_pictures('image');

-- Who is interested. It ends with the membership.
CREATE TABLE guild_event_users (
    guild_id bigint NOT NULL,
    event_id bigint NOT NULL,
    user_id  bigint NOT NULL,
    PRIMARY KEY (guild_id, event_id, user_id),
    FOREIGN KEY (guild_id, event_id) REFERENCES guild_events ON DELETE CASCADE,
    FOREIGN KEY (guild_id, user_id) REFERENCES members ON DELETE CASCADE
);
CREATE INDEX guild_event_users_user ON guild_event_users (user_id, guild_id);

-- A person's calendar feed, by the SHA-256 of the secret in its address.
CREATE TABLE calendar_feeds (
    user_id    bigint      NOT NULL PRIMARY KEY,
    digest     bytea       NOT NULL UNIQUE,
    created_at timestamptz NOT NULL
);

ALTER TABLE stage_instances ADD COLUMN event_id bigint;

CREATE OR REPLACE FUNCTION is_picture_shown(picture text) RETURNS boolean
    LANGUAGE sql STABLE AS $$
    SELECT EXISTS (SELECT FROM users WHERE avatar = $1) OR EXISTS (SELECT FROM users WHERE banner = $1)
        OR EXISTS (SELECT FROM guilds WHERE icon = $1) OR EXISTS (SELECT FROM guilds WHERE splash = $1)
        OR EXISTS (SELECT FROM guilds WHERE banner = $1) OR EXISTS (SELECT FROM members WHERE avatar = $1)
        OR EXISTS (SELECT FROM members WHERE banner = $1) OR EXISTS (SELECT FROM roles WHERE icon = $1)
        OR EXISTS (SELECT FROM applications WHERE icon = $1) OR EXISTS (SELECT FROM channels WHERE icon = $1)
        OR EXISTS (SELECT FROM webhooks WHERE avatar = $1) OR EXISTS (SELECT FROM webhook_pictures p WHERE p.picture = $1)
        OR EXISTS (SELECT FROM guild_events WHERE image = $1)
$$;
