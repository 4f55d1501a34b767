-- oldest reader: 11
-- A deleted channel, thread or role can be restored while it has a row here. Deleting the row starts its purge.
CREATE TABLE deleted_items (
    guild_id         bigint      NOT NULL REFERENCES guilds ON DELETE CASCADE,
    id               bigint      NOT NULL,
    -- 0 for a channel, 1 for a thread or a post, 2 for a role.
    kind             smallint    NOT NULL,
    deleted_by       bigint      NOT NULL,
    deleted_at       timestamptz NOT NULL DEFAULT clock_timestamp(),
    -- How long it had existed, in milliseconds.
    lifetime         bigint      NOT NULL,
    -- A channel's category, or a thread's channel.
    parent_id        bigint,
    -- A category's channels, the loaded threads of another channel, or the emoji that named a role.
    children         bigint[]    NOT NULL DEFAULT '{}',
    -- The row of `roles` or of `posts`.
    former_row       jsonb,
    -- The guild's settings that named a channel, and how many invites and events went with it.
    details          json        NOT NULL DEFAULT '{}',
    -- Whether a post had a public page.
    was_public       boolean     NOT NULL DEFAULT false,
    -- The roles when a channel or thread was deleted, and their permissions. Restorable ones are among them, and in `deleted_roles`.
    roles            bigint[]    NOT NULL DEFAULT '{}',
    role_permissions bigint[]    NOT NULL DEFAULT '{}',
    deleted_roles    bigint[]    NOT NULL DEFAULT '{}',
    -- The rest is a role's.
    icon             text,
    holders          bigint[]    NOT NULL DEFAULT '{}',
    lower_roles      bigint[]    NOT NULL DEFAULT '{}',
    higher_roles     bigint[]    NOT NULL DEFAULT '{}',
    PRIMARY KEY (guild_id, id)
);
CREATE INDEX deleted_items_age ON deleted_items (deleted_at);
CREATE INDEX deleted_items_lifetime ON deleted_items (guild_id, kind, lifetime);
CREATE INDEX deleted_items_parent ON deleted_items (parent_id) WHERE parent_id IS NOT NULL;
CREATE INDEX deleted_items_icon ON deleted_items (icon) WHERE icon IS NOT NULL;
CREATE TRIGGER pictures AFTER INSERT OR DELETE ON deleted_items FOR EACH ROW EXECUTE FUNCTION follow_pictures('icon');

-- The overwrites whose channel or role is restorable. Each returns once both exist, in whichever order they are restored.
-- A restorable thread has a copy of its channel's.
CREATE TABLE deleted_overwrites (
    guild_id      bigint   NOT NULL,
    channel_id    bigint   NOT NULL REFERENCES channels ON DELETE CASCADE,
    target_id     bigint   NOT NULL,
    allow_bits    bigint   NOT NULL,
    deny_bits     bigint   NOT NULL,
    target_kind   smallint NOT NULL,
    -- What the channel denied to @everyone then.
    everyone_deny bigint   NOT NULL DEFAULT 0,
    -- In @everyone's row of a restored channel: what is denied instead, until the roles that denied it are restored too.
    closed_bits   bigint   NOT NULL DEFAULT 0,
    PRIMARY KEY (channel_id, target_id)
);
CREATE INDEX deleted_overwrites_target ON deleted_overwrites (target_id);

-- The holders of a restored role whose rows do not name it yet: those up to `up_to`, unless their row was written since.
CREATE TABLE restored_roles (
    guild_id bigint   NOT NULL,
    role_id  bigint   NOT NULL,
    holders  bigint[] NOT NULL,
    up_to    bigint   NOT NULL,
    written  bigint[] NOT NULL DEFAULT '{}',
    PRIMARY KEY (guild_id, role_id),
    FOREIGN KEY (guild_id, role_id) REFERENCES roles ON DELETE CASCADE
);

-- The purge passes over a deleted channel or thread while this is set, and over its unloaded threads.
ALTER TABLE channels ADD COLUMN is_kept boolean NOT NULL DEFAULT false;
CREATE INDEX channels_purged ON channels (id) WHERE deleted_at IS NOT NULL AND NOT is_kept;

CREATE FUNCTION release_deleted_item() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF OLD.kind <> 2 THEN
        UPDATE channels SET is_kept = false
        WHERE id = ANY (OLD.id || OLD.children) AND is_kept AND (id = OLD.id OR kind IN (10, 11, 12));
    ELSIF NOT EXISTS (SELECT FROM roles WHERE guild_id = OLD.guild_id AND id = OLD.id) THEN
        -- A channel that waited for this role stays closed. A restorable one has to know what the role denied.
        WITH gone AS (
            DELETE FROM deleted_overwrites o WHERE target_id = OLD.id AND guild_id = OLD.guild_id
                AND NOT (SELECT is_kept FROM channels WHERE id = o.channel_id) RETURNING channel_id, deny_bits)
        DELETE FROM deleted_overwrites o USING gone
        WHERE o.channel_id = gone.channel_id AND o.target_id = OLD.guild_id AND o.closed_bits & gone.deny_bits <> 0;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER released AFTER DELETE ON deleted_items FOR EACH ROW EXECUTE FUNCTION release_deleted_item();

CREATE FUNCTION forget_purged_channel() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM deleted_items WHERE guild_id = OLD.guild_id AND id = OLD.id AND kind <> 2;
    DELETE FROM deleted_items WHERE parent_id = OLD.id AND kind = 1;
    DELETE FROM retentions WHERE guild_id = OLD.guild_id AND channel_id = OLD.id;
    DELETE FROM plugin_posts WHERE channel_id = OLD.id;
    RETURN NULL;
END $$;
CREATE TRIGGER purged AFTER DELETE ON channels FOR EACH ROW
    WHEN (OLD.guild_id IS NOT NULL AND OLD.deleted_at IS NOT NULL) EXECUTE FUNCTION forget_purged_channel();

-- An older node purges every deleted channel. So none is restorable while one runs, and none starts while one is restorable.
ALTER TABLE nodes ADD COLUMN keeping_incarnation bigint NOT NULL DEFAULT 0;

CREATE FUNCTION may_keep_channels() RETURNS boolean LANGUAGE sql STABLE AS $$
    SELECT NOT EXISTS (SELECT FROM nodes WHERE state IN ('active', 'draining') AND keeping_incarnation <> incarnation
        AND heartbeat_at > now() - interval '1 hour')
$$;

CREATE FUNCTION protect_deleted_channels() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (SELECT FROM deleted_items WHERE kind <> 2) THEN
        RAISE 'this version would purge deleted channels that their owners can still restore; upgrade this node, '
            'or purge them first by running "flux config set guilds.restore_period 0s" on a newer one';
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER older_start AFTER INSERT OR UPDATE OF started_at ON nodes FOR EACH ROW
    WHEN (NEW.state = 'active' AND NEW.keeping_incarnation <> NEW.incarnation) EXECUTE FUNCTION protect_deleted_channels();

-- One that returns after an hour's absence cannot be stopped, and what it has begun to purge must not be restored.
CREATE FUNCTION release_deleted_channels() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM deleted_items WHERE kind <> 2;
    RETURN NULL;
END $$;
CREATE TRIGGER older_purge AFTER UPDATE OF heartbeat_at ON nodes FOR EACH ROW
    WHEN (NEW.state IN ('active', 'draining') AND NEW.keeping_incarnation <> NEW.incarnation
        AND NEW.incarnation = OLD.incarnation AND NEW.heartbeat_at >= now())
    EXECUTE FUNCTION release_deleted_channels();

-- Fails the transaction of a restoration whose item has been released since it was read. The lock keeps a later release waiting.
CREATE FUNCTION take_deleted_item(guild bigint, item bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    taken deleted_items;
BEGIN
    SELECT * INTO taken FROM deleted_items WHERE guild_id = guild AND id = item AND (kind = 2 OR may_keep_channels()) FOR UPDATE;
    IF NOT FOUND THEN
        RAISE integrity_constraint_violation USING MESSAGE = format('%s is being purged', item), CONSTRAINT = 'deleted_items_gone';
    END IF;
    IF taken.kind <> 2 THEN
        UPDATE channels SET deleted_at = NULL, is_kept = false, is_unloaded = false
        WHERE id = ANY (item || taken.children) AND is_kept AND (id = item OR kind IN (10, 11, 12));
    END IF;
    IF taken.kind = 1 AND taken.former_row IS NOT NULL THEN
        INSERT INTO posts SELECT * FROM jsonb_populate_record(NULL::posts, taken.former_row);
    END IF;
    DELETE FROM deleted_items WHERE guild_id = guild AND id = item;
END $$;

CREATE OR REPLACE FUNCTION is_picture_shown(picture text) RETURNS boolean LANGUAGE sql STABLE AS $$
    SELECT EXISTS (SELECT FROM users WHERE avatar = $1) OR EXISTS (SELECT FROM users WHERE banner = $1)
        OR EXISTS (SELECT FROM guilds WHERE icon = $1) OR EXISTS (SELECT FROM guilds WHERE splash = $1)
        OR EXISTS (SELECT FROM guilds WHERE banner = $1) OR EXISTS (SELECT FROM members WHERE avatar = $1)
        OR EXISTS (SELECT FROM members WHERE banner = $1) OR EXISTS (SELECT FROM roles WHERE icon = $1)
        OR EXISTS (SELECT FROM applications WHERE icon = $1) OR EXISTS (SELECT FROM channels WHERE icon = $1)
        OR EXISTS (SELECT FROM webhooks WHERE avatar = $1) OR EXISTS (SELECT FROM webhook_pictures p WHERE p.picture = $1)
        OR EXISTS (SELECT FROM guild_events WHERE image = $1) OR EXISTS (SELECT FROM deleted_items WHERE icon = $1)
$$;

CREATE FUNCTION forget_in_deleted_items() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM deleted_overwrites WHERE target_id = OLD.id AND target_kind = 1;
    UPDATE deleted_items SET holders = array_remove(holders, OLD.id) WHERE kind = 2 AND OLD.id = ANY (holders);
    RETURN NULL;
END $$;
CREATE TRIGGER deleted_items_of_deleted AFTER UPDATE OF username ON users FOR EACH ROW
    WHEN (is_deleted_person(NEW.is_bot, NEW.username)) EXECUTE FUNCTION forget_in_deleted_items();
CREATE TRIGGER deleted_items_of_deleted AFTER DELETE ON applications FOR EACH ROW EXECUTE FUNCTION forget_in_deleted_items();

-- What a plugin has posted in a restorable channel must still go with its original or its member.
CREATE OR REPLACE FUNCTION withdraw_plugin_posts() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_TABLE_NAME = 'users' THEN
        UPDATE plugin_posts SET is_withdrawn = true, due = coalesce(due, now()), user_id = NULL WHERE user_id = OLD.id;
    ELSIF TG_TABLE_NAME = 'channels' THEN
        IF NOT NEW.is_kept THEN DELETE FROM plugin_posts WHERE channel_id = OLD.id; END IF;
        UPDATE plugin_posts SET is_withdrawn = true, due = coalesce(due, now())
        WHERE source_channel_id = ANY (OLD.id || ARRAY(
            SELECT id FROM channels WHERE parent_id = OLD.id AND deleted_at IS NULL AND kind IN (10, 11, 12)));
    ELSE
        DELETE FROM plugin_posts WHERE channel_id = OLD.channel_id AND message_id = OLD.id;
        UPDATE plugin_posts SET is_withdrawn = true, due = coalesce(due, now())
        WHERE source_channel_id = OLD.channel_id AND source_id = OLD.id;
    END IF;
    RETURN NULL;
END $$;
