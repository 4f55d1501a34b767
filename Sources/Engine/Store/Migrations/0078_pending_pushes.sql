-- Pushes wait in Postgres (docs/internals/push.md). The three tables hold only ids, and have no foreign keys, so that no other
-- write ever waits for the sender.

-- What has happened, and who may want to know. Writers only append.
CREATE TABLE push_events (
    id         bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    -- 'all', 'user', 'role' or 'everyone' for messages, or else 'friend_request'.
    reason     text   NOT NULL,
    -- The channel, or the sender of the friend request.
    subject_id bigint NOT NULL,
    -- The user or the role, or else 0.
    target_id  bigint NOT NULL,
    message_id bigint NOT NULL
);

-- Events for many people, merged until the next fan-out is allowed.
CREATE TABLE push_fanouts (
    channel_id bigint      NOT NULL,
    reason     text        NOT NULL,
    target_id  bigint      NOT NULL,
    -- The first message since the last fan-out, if there is one.
    message_id bigint,
    due        timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (channel_id, reason, target_id)
);

CREATE TABLE pending_pushes (
    login_id     bigint      NOT NULL,
    subject_id   bigint      NOT NULL,
    -- The payload's `type`.
    kind         text        NOT NULL,
    -- Unread messages are counted from `first_id`. Those from `message_id` on are news, unless `pushed_id` covers them.
    first_id     bigint      NOT NULL DEFAULT 0,
    message_id   bigint      NOT NULL DEFAULT 0,
    pushed_id    bigint      NOT NULL DEFAULT 0,
    -- The number of devices in its fan-out. The smallest go first.
    audience     integer     NOT NULL DEFAULT 1,
    failures     integer     NOT NULL DEFAULT 0,
    -- Grows with each event, so that one which comes during a try is not finished by it.
    revision     bigint      NOT NULL DEFAULT 0,
    -- Null when there is no news.
    due          timestamptz DEFAULT now() + interval '2 seconds',
    leased_until timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (login_id, subject_id)
) WITH (fillfactor = 70);
CREATE INDEX pending_pushes_due ON pending_pushes (due) WHERE due IS NOT NULL;

-- It leaves out system messages, silent ones, and imported history.
CREATE FUNCTION push_messages() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (SELECT FROM push_subscriptions) THEN
        INSERT INTO push_events (reason, subject_id, target_id, message_id)
        SELECT t.reason, m.channel_id, t.id, min(m.id) FROM added m CROSS JOIN LATERAL (
            SELECT 'all', 0::bigint
            UNION ALL SELECT 'user', unnest(m.mentions)
            UNION ALL SELECT 'role', unnest(m.mention_roles)
            UNION ALL SELECT 'everyone', 0 WHERE m.mention_everyone) AS t (reason, id)
        WHERE m.kind IN (0, 19, 20, 23) AND m.flags & 4096 = 0 AND m.seq > 0
            AND m.id >> 22 > date_part('epoch', now() - interval '1 hour') * 1000 - 1420070400000
        GROUP BY 1, 2, 3;
    END IF;
    RETURN NULL;
END $$;

CREATE FUNCTION push_friend_request() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF OLD.kind IS DISTINCT FROM NEW.kind AND EXISTS (SELECT FROM push_subscriptions WHERE user_id = NEW.user_id) THEN
        INSERT INTO push_events (reason, subject_id, target_id, message_id) VALUES ('friend_request', NEW.other_id, NEW.user_id, 0);
    END IF;
    RETURN NULL;
END $$;

-- The ids of the guild and the channels for which these settings ask for all messages.
CREATE FUNCTION all_message_scopes(guild bigint, settings bytea) RETURNS text[]
LANGUAGE plpgsql IMMUTABLE AS $$
DECLARE
    parsed json;
BEGIN
    parsed := replace(convert_from(settings, 'UTF8'), '\u0000', '\u0001');
    RETURN ARRAY(
        SELECT guild::text WHERE parsed ->> 'message_notifications' = '0'
        UNION ALL
        SELECT left(o ->> 'channel_id', 20) FROM json_array_elements(parsed -> 'channel_overrides') o
        WHERE json_typeof(parsed -> 'channel_overrides') = 'array' AND o ->> 'message_notifications' = '0');
EXCEPTION WHEN data_exception THEN
    -- Clients store keys of their own, and those must not make the write fail.
    RETURN ARRAY[guild::text];
END $$;
CREATE INDEX user_guild_settings_all_messages ON user_guild_settings USING gin (all_message_scopes(guild_id, settings))
    WITH (fastupdate = off);

-- As `Guild.notifiesOfAllMessages`.
CREATE FUNCTION notifies_of_all_messages(guild bigint) RETURNS boolean
LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN EXISTS (SELECT FROM guilds WHERE id = guild AND default_message_notifications = 0
            AND 'ALL_MESSAGE_NOTIFICATIONS_ENABLED' = ANY (features))
        AND NOT EXISTS (SELECT FROM members WHERE guild_id = guild OFFSET 2500);
END $$;

-- Gives each device of these people a pending push, and returns their number. After the first 100, they are due at `rate` a second.
CREATE FUNCTION queue_pushes(people bigint[], push_kind text, subject bigint, message bigint, rate float8) RETURNS integer
LANGUAGE plpgsql AS $$
DECLARE
    devices integer;
BEGIN
    INSERT INTO pending_pushes AS p (login_id, subject_id, kind, first_id, message_id, audience, due)
    SELECT login_id, subject, push_kind, message, message, count(*) OVER (),
        now() + make_interval(secs => 2 + greatest(0, row_number() OVER () - 100) / rate)
    FROM (SELECT DISTINCT unnest(people)) AS person (id)
    CROSS JOIN LATERAL (SELECT login_id FROM push_subscriptions WHERE user_id = person.id OFFSET 0) s
    ON CONFLICT (login_id, subject_id) DO UPDATE SET
        first_id = least(p.first_id, message), revision = p.revision + 1, due = least(p.due, excluded.due),
        message_id = least(message, CASE WHEN p.due IS NOT NULL THEN p.message_id END),
        audience = least(excluded.audience, CASE WHEN p.due IS NOT NULL THEN p.audience END);
    GET DIAGNOSTICS devices = ROW_COUNT;
    RETURN devices;
END $$;

-- The people whom a fan-out may concern. Access and mutes are checked when each push leaves.
CREATE FUNCTION push_audience(channel bigint, reason text, target bigint) RETURNS bigint[]
LANGUAGE plpgsql STABLE AS $$
DECLARE
    c record;
BEGIN
    SELECT guild_id, parent_id, kind INTO c FROM channels WHERE id = channel;
    IF reason = 'all' AND c.kind IN (10, 11, 12) THEN
        RETURN ARRAY(SELECT user_id FROM thread_members WHERE thread_id = channel);
    ELSIF reason <> 'all' OR notifies_of_all_messages(c.guild_id) THEN
        RETURN ARRAY(SELECT user_id FROM members WHERE guild_id = c.guild_id AND (reason <> 'role' OR target = ANY (roles)));
    END IF;
    -- Anybody can name any channel in the settings of another guild.
    RETURN ARRAY(SELECT user_id FROM (
        SELECT user_id, guild_id FROM user_guild_settings
        WHERE all_message_scopes(guild_id, settings) && array_remove(ARRAY[channel, c.parent_id, c.guild_id], NULL)::text[]
        OFFSET 0) s WHERE guild_id = c.guild_id);
END $$;

-- Turns events into pending pushes. Fan-outs stop after 100 ms, so that they do not delay the next DM.
CREATE FUNCTION plan_pushes() RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
    e        record;
    deadline timestamptz;
    rate     float8;
    devices  integer;
BEGIN
    FOR e IN
        WITH taken AS (
            DELETE FROM push_events WHERE id = ANY (ARRAY(SELECT id FROM push_events ORDER BY id LIMIT 20000)) RETURNING *
        ), merged AS (
            SELECT reason, subject_id, target_id, min(message_id) AS message_id,
                CASE WHEN reason IN ('user', 'friend_request') THEN ARRAY[target_id]
                ELSE (SELECT recipients FROM channels WHERE id = subject_id AND guild_id IS NULL) END AS people
            FROM taken GROUP BY 1, 2, 3
        ), later AS (
            INSERT INTO push_fanouts AS f SELECT subject_id, reason, target_id, message_id FROM merged WHERE people IS NULL
            ON CONFLICT (channel_id, reason, target_id) DO UPDATE SET message_id = excluded.message_id WHERE f.message_id IS NULL
        )
        SELECT * FROM merged WHERE EXISTS (SELECT FROM push_subscriptions WHERE user_id = ANY (people) OFFSET 0)
    LOOP
        PERFORM queue_pushes(e.people, CASE e.reason WHEN 'friend_request' THEN e.reason ELSE 'message' END,
            e.subject_id, e.message_id, 1000);
    END LOOP;

    deadline := clock_timestamp() + interval '100 ms';
    FOR e IN SELECT * FROM push_fanouts WHERE due <= now() AND message_id IS NOT NULL ORDER BY due LOOP
        rate := CASE e.reason WHEN 'all' THEN 100 ELSE 1000 END;
        devices := queue_pushes(push_audience(e.channel_id, e.reason, e.target_id), 'message', e.channel_id, e.message_id, rate);
        -- The pause grows with the devices, so a busy channel's pushes per second do not.
        UPDATE push_fanouts SET message_id = NULL, due = now() + make_interval(secs => 2 * greatest(0, devices - 100) / rate)
        WHERE channel_id = e.channel_id AND reason = e.reason AND target_id = e.target_id;
        EXIT WHEN clock_timestamp() > deadline;
    END LOOP;
    DELETE FROM push_fanouts WHERE due <= now() AND message_id IS NULL;
END $$;

-- Last, because writers wait from here until the commit.
CREATE TRIGGER pushes AFTER INSERT OR UPDATE OF kind ON relationships FOR EACH ROW WHEN (NEW.kind = 3)
    EXECUTE FUNCTION push_friend_request();
CREATE TRIGGER pushes AFTER INSERT ON messages REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION push_messages();
