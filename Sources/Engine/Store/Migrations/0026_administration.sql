-- Administration, reports and push. No actor keeps these rows in memory, so nodes write them outside the lanes.

CREATE TABLE administrators (
    user_id bigint NOT NULL PRIMARY KEY
);

CREATE TABLE account_locks (
    user_id    bigint      NOT NULL PRIMARY KEY,
    reason     text        NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now()
);

-- A trigger, so that the lock holds for every way of signing in, and on older nodes.
CREATE FUNCTION refuse_locked_login() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    -- Locking takes the same row. So a login either sees the lock, or is committed before it and ended by it.
    PERFORM FROM users WHERE id = NEW.user_id FOR KEY SHARE;
    IF EXISTS (SELECT FROM account_locks WHERE user_id = NEW.user_id) THEN
        RAISE integrity_constraint_violation USING MESSAGE = 'the account is locked', CONSTRAINT = 'account_locked';
    END IF;
    RETURN NEW;
END $$;

CREATE TRIGGER locked BEFORE INSERT ON logins FOR EACH ROW EXECUTE FUNCTION refuse_locked_login();

-- The uses that registrations have claimed. The guild counts a use only after the account exists, which is too late to refuse it.
ALTER TABLE invites ADD COLUMN claimed_uses integer NOT NULL DEFAULT 0;

CREATE TABLE address_bans (
    address    cidr        NOT NULL PRIMARY KEY,
    reason     text        NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    expires_at timestamptz
);

-- Orders that hold on every node for a while: 'announcement' and 'log_level'.
CREATE TABLE server_orders (
    name       text   NOT NULL PRIMARY KEY,
    id         bigint NOT NULL,
    text       text   NOT NULL,
    expires_at timestamptz
);

-- The most bytes of attachments that a user may have. The row of user 0 is the default.
CREATE TABLE file_quotas (
    user_id bigint NOT NULL PRIMARY KEY,
    bytes   bigint NOT NULL
);

-- The attachments of all messages, so that quotas and clean-ups need not read messages.
CREATE TABLE uploads (
    channel_id bigint NOT NULL,
    message_id bigint NOT NULL,
    id         bigint NOT NULL,
    user_id    bigint NOT NULL,
    bytes      bigint NOT NULL,
    filename   text   NOT NULL,
    PRIMARY KEY (channel_id, message_id, id)
);

CREATE INDEX uploads_user ON uploads (user_id, bytes);
CREATE INDEX uploads_bytes ON uploads (bytes);

-- Postgres takes no field out of JSON that holds a NUL anywhere, and one such message must not stop this migration.
CREATE FUNCTION uploads_of_message(channel bigint, message bigint, author bigint, extras bytea) RETURNS SETOF uploads
LANGUAGE sql STABLE AS $$
    SELECT channel, message, (file ->> 'id')::bigint, author, (file ->> 'size')::bigint, file ->> 'filename'
    FROM json_array_elements(replace(convert_from(extras, 'UTF8'), E'\\u0000', E'\\ufffd')::json -> 'attachments') AS file
$$;

CREATE FUNCTION follow_uploads() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF TG_OP <> 'INSERT' THEN
        DELETE FROM uploads WHERE channel_id = OLD.channel_id AND message_id = OLD.id;
    END IF;
    IF TG_OP <> 'DELETE' THEN
        INSERT INTO uploads SELECT * FROM uploads_of_message(NEW.channel_id, NEW.id, NEW.author_id, NEW.extras)
        ON CONFLICT DO NOTHING;
    END IF;
    RETURN NULL;
END $$;

CREATE TRIGGER uploads_of_new AFTER INSERT ON messages FOR EACH ROW
    WHEN (position('"attachments":'::bytea IN NEW.extras) > 0) EXECUTE FUNCTION follow_uploads();
CREATE TRIGGER uploads_of_changed AFTER UPDATE OF extras, author_id ON messages FOR EACH ROW
    WHEN (position('"attachments":'::bytea IN OLD.extras) > 0 OR position('"attachments":'::bytea IN NEW.extras) > 0)
    EXECUTE FUNCTION follow_uploads();
CREATE TRIGGER uploads_of_removed AFTER DELETE ON messages FOR EACH ROW
    WHEN (position('"attachments":'::bytea IN OLD.extras) > 0) EXECUTE FUNCTION follow_uploads();

INSERT INTO uploads SELECT file.* FROM messages m, uploads_of_message(m.channel_id, m.id, m.author_id, m.extras) AS file
WHERE position('"attachments":'::bytea IN m.extras) > 0 ON CONFLICT DO NOTHING;

CREATE TABLE reports (
    id          bigint      NOT NULL PRIMARY KEY,
    reporter_id bigint      NOT NULL,
    -- The reported person, or the author of the reported message, with the name that they had then.
    user_id     bigint      NOT NULL,
    username    text        NOT NULL,
    guild_id    bigint,
    channel_id  bigint,
    message_id  bigint,
    -- A copy of the message, because its author may edit or delete it.
    message     json,
    category    text        NOT NULL,
    comment     text        NOT NULL,
    queue       text        NOT NULL CHECK (queue IN ('guild', 'server')),
    state       text        NOT NULL DEFAULT 'open' CHECK (state IN ('open', 'resolved', 'dismissed')),
    note        text        NOT NULL DEFAULT '',
    handler_id  bigint,
    handled_at  timestamptz,
    created_at  timestamptz NOT NULL DEFAULT now()
);

CREATE INDEX reports_queue ON reports (queue, state, id);
CREATE INDEX reports_guild ON reports (guild_id, state, id);
CREATE INDEX reports_reporter ON reports (reporter_id, created_at);

-- The key by which push services know this server (RFC 8292). Subscriptions are bound to it, so it never changes.
CREATE TABLE push_key (
    is_only boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (is_only),
    pem     text    NOT NULL
);

-- A subscription belongs to a login and ends with it.
CREATE TABLE push_subscriptions (
    login_id    bigint      NOT NULL PRIMARY KEY REFERENCES logins ON DELETE CASCADE,
    user_id     bigint      NOT NULL,
    endpoint    text        NOT NULL UNIQUE,
    public_key  bytea       NOT NULL,
    auth_secret bytea       NOT NULL,
    created_at  timestamptz NOT NULL DEFAULT now()
);

CREATE INDEX push_subscriptions_user ON push_subscriptions (user_id);

-- A deleted account keeps its row, under a name that no person can choose.
CREATE FUNCTION is_deleted_person(is_bot boolean, username text) RETURNS boolean
LANGUAGE sql IMMUTABLE AS $$ SELECT NOT is_bot AND username LIKE 'Deleted User %' $$;

CREATE FUNCTION forget_administered_person() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM administrators WHERE user_id = NEW.id;
    DELETE FROM account_locks WHERE user_id = NEW.id;
    DELETE FROM file_quotas WHERE user_id = NEW.id;
    DELETE FROM push_subscriptions WHERE user_id = NEW.id;
    RETURN NULL;
END $$;

CREATE TRIGGER administration_of_deleted AFTER UPDATE OF username ON users FOR EACH ROW
    WHEN (is_deleted_person(NEW.is_bot, NEW.username)) EXECUTE FUNCTION forget_administered_person();
