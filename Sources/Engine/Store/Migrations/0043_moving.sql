-- Later imports, moves by bot token, proofs, the bridge and templates.

ALTER TABLE imports
    -- A later import has begun and not finished.
    ADD COLUMN is_adding       boolean  NOT NULL DEFAULT false,
    -- What an export had no permissions for, until an administrator has reviewed it.
    ADD COLUMN closed_channels bigint[] NOT NULL DEFAULT '{}',
    ADD COLUMN blank_roles     bigint[] NOT NULL DEFAULT '{}',
    -- The Discord application whose sign-in proves who somebody is.
    ADD COLUMN client_id       bigint;

UPDATE guilds SET features = array_append(features, 'IMPORTED') WHERE id IN (SELECT guild_id FROM imports WHERE fingerprint <> 0);

-- What a later import must not bring again, even if it is gone. Kinds: 1 a channel, role, emoji, sticker or filter; 2 a banned user;
-- 3 a deleted message; 4 a webhook of the bridge, whose messages are copies.
CREATE TABLE imported_ids (
    guild_id bigint   NOT NULL REFERENCES guilds ON DELETE CASCADE,
    kind     smallint NOT NULL,
    id       bigint   NOT NULL,
    PRIMARY KEY (guild_id, kind, id)
);
INSERT INTO imported_ids
SELECT g.id, known.kind, known.id FROM guilds g CROSS JOIN LATERAL (
    SELECT 1, id FROM channels WHERE guild_id = g.id UNION SELECT 1, id FROM roles WHERE guild_id = g.id AND id <> g.id
    UNION SELECT 1, id FROM emojis WHERE guild_id = g.id
    UNION SELECT 3, m.id FROM messages m JOIN channels c ON c.id = m.channel_id WHERE m.deleted_at IS NOT NULL AND c.guild_id = g.id
) known (kind, id) WHERE 'IMPORTED' = ANY (g.features);

CREATE FUNCTION note_deleted_import() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO imported_ids SELECT g.id, 3, NEW.id FROM channels c JOIN imports i USING (guild_id) JOIN guilds g ON g.id = i.guild_id
    WHERE c.id = NEW.channel_id ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER imported_deleted AFTER UPDATE OF deleted_seq ON messages FOR EACH ROW
    WHEN (NEW.deleted_seq IS NOT NULL) EXECUTE FUNCTION note_deleted_import();

-- How far a move by token has read each channel.
CREATE TABLE import_cursors (
    guild_id   bigint NOT NULL REFERENCES imports ON DELETE CASCADE,
    channel_id bigint NOT NULL,
    message_id bigint NOT NULL,
    PRIMARY KEY (guild_id, channel_id)
);

-- The moves that the nodes run. The token goes when the state leaves 'running'.
CREATE TABLE moves (
    guild_id       bigint  NOT NULL PRIMARY KEY,
    user_id        bigint  NOT NULL,
    -- Drawn at each start, so that a node drops the work for an earlier one.
    revision       bigint  NOT NULL,
    reads_reactors boolean NOT NULL,
    state          text    NOT NULL CHECK (state IN ('running', 'done', 'failed', 'cancelled')),
    name           text    NOT NULL,
    token          text    CHECK ((token IS NOT NULL) = (state = 'running')),
    -- Null: the whole guild. Otherwise only these channels' messages, for a bridge that begins.
    channels       bigint[],
    progress       json    NOT NULL
);

-- Entries of the search index whose messages were written past the log.
CREATE TABLE search_stale (
    channel_id bigint NOT NULL REFERENCES channels ON DELETE CASCADE,
    message_id bigint NOT NULL,
    PRIMARY KEY (channel_id, message_id)
);

-- Raises the cursor's version, so that a step which has read the former messages cannot write.
CREATE FUNCTION outdate_search(channel bigint, ids bigint[]) RETURNS void LANGUAGE sql AS $$
    WITH overtaken AS (
        INSERT INTO search_cursors AS s (channel_id, message_id, log_seq, version, is_built) VALUES (channel, 0, 0, 1, false)
        ON CONFLICT (channel_id) DO UPDATE SET version = s.version + 1, forms_version = s.forms_version + 1,
            tags_version = s.tags_version + 1
        RETURNING message_id)
    INSERT INTO search_stale SELECT c.id, stale FROM channels c, unnest(ids) AS stale, overtaken
    WHERE c.id = channel AND stale <= overtaken.message_id ON CONFLICT DO NOTHING
$$;

-- Claims.

ALTER TABLE imported_authors
    ADD COLUMN nick            text,
    ADD COLUMN timed_out_until timestamptz,
    -- Their private threads.
    ADD COLUMN threads         bigint[] NOT NULL DEFAULT '{}',
    ADD COLUMN is_member       boolean  NOT NULL DEFAULT false,
    -- Null for a claim that an earlier version has confirmed. That one cannot be undone.
    ADD COLUMN claimed_at      timestamptz,
    ADD COLUMN is_proven       boolean  NOT NULL DEFAULT false,
    -- What the claim gave (`AuthorRights`); null until the guild has given it.
    ADD COLUMN granted         json,
    -- The claimant's account is deleted. Nothing shows any more whose it was.
    ADD COLUMN is_forgotten    boolean  NOT NULL DEFAULT false,
    -- Whose claim was undone last.
    ADD COLUMN former_claimant bigint;
CREATE INDEX imported_authors_claimed ON imported_authors (guild_id) WHERE claimed_by IS NOT NULL;
CREATE INDEX imported_authors_claimant ON imported_authors (claimed_by, guild_id) WHERE claimed_by IS NOT NULL;

-- The placeholders that claims have replaced.
ALTER TABLE messages ADD COLUMN former_author bigint, ADD COLUMN former_mentions bigint[];
ALTER TABLE reactions ADD COLUMN former_user bigint;

-- Makes the authors, mentions and reactions of a range of messages agree with the guild's claims. It may be repeated.
CREATE FUNCTION apply_claims(guild bigint, channel bigint, low bigint, high bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    changed bigint[];
    mention record;
BEGIN
    IF NOT EXISTS (SELECT FROM imported_authors WHERE guild_id = guild AND claimed_by IS NOT NULL)
        AND NOT EXISTS (SELECT FROM imported_authors WHERE guild_id = guild AND is_moving) THEN RETURN; END IF;
    WITH moved AS (
        UPDATE messages m SET author_id = coalesce(a.claimed_by, a.user_id),
            former_author = CASE WHEN a.claimed_by IS NOT NULL THEN a.user_id END
        FROM imported_authors a
        WHERE m.channel_id = channel AND m.id BETWEEN low AND high AND a.guild_id = guild
            AND a.user_id = coalesce(m.former_author, m.author_id) AND m.author_id <> coalesce(a.claimed_by, a.user_id)
        RETURNING m.id)
    SELECT coalesce(array_agg(id), '{}') INTO changed FROM moved;
    FOR mention IN
        SELECT DISTINCT m.id, a.user_id, a.claimed_by IS NOT NULL AS is_claimed, coalesce(a.claimed_by, a.user_id) AS new_id,
            CASE WHEN a.claimed_by IS NULL THEN a.former_claimant ELSE a.user_id END AS old_id
        FROM messages m CROSS JOIN unnest(m.mentions || m.former_mentions) AS named (id)
        JOIN imported_authors a ON a.guild_id = guild AND a.user_id = named.id
        WHERE m.channel_id = channel AND m.id BETWEEN low AND high AND m.mentions IS NOT NULL
            AND a.user_id = ANY (CASE WHEN a.claimed_by IS NOT NULL THEN m.mentions WHEN a.former_claimant IS NOT NULL THEN m.former_mentions END)
    LOOP
        UPDATE messages SET mentions = array_replace(mentions, mention.old_id, mention.new_id),
            former_mentions = nullif(array_remove(former_mentions, mention.user_id)
                || CASE WHEN mention.is_claimed THEN ARRAY[mention.user_id] END, '{}'),
            content = regexp_replace(content, format('<@!?%s>', mention.old_id), format('<@%s>', mention.new_id), 'g'),
            extras = convert_to(regexp_replace(convert_from(extras, 'UTF8'),
                format('("mentions":\{"users":\[[^]]*)"%s"', mention.old_id), format('\1"%s"', mention.new_id)), 'UTF8')
        WHERE channel_id = channel AND id = mention.id AND deleted_seq IS NULL;
        changed := changed || mention.id;
    END LOOP;
    WITH taken AS (
        DELETE FROM reactions r USING imported_authors a
        WHERE r.channel_id = channel AND r.message_id BETWEEN low AND high AND a.guild_id = guild
            AND a.user_id = coalesce(r.former_user, r.user_id) AND r.user_id <> coalesce(a.claimed_by, a.user_id)
        RETURNING r.message_id, r.seq, r.emoji_animated, r.emoji, a.user_id, a.claimed_by)
    INSERT INTO reactions (channel_id, message_id, user_id, seq, emoji_animated, emoji, former_user)
    SELECT channel, message_id, coalesce(claimed_by, user_id), seq, emoji_animated, emoji,
        CASE WHEN claimed_by IS NOT NULL THEN user_id END FROM taken ON CONFLICT DO NOTHING;
    -- A reply is found by the author whom it answers.
    changed := changed || ARRAY(
        SELECT m.id FROM messages m CROSS JOIN LATERAL (
            SELECT coalesce(former_author, author_id) AS author FROM messages WHERE channel_id = channel
                AND id = substring(encode(m.extras, 'escape') FROM '"reference":\{[^}]*"message":"([0-9]+)"')::bigint LIMIT 1) target
        JOIN imported_authors a ON a.guild_id = guild AND a.user_id = target.author AND a.is_moving
        WHERE m.channel_id = channel AND m.id BETWEEN low AND high AND m.kind = 19);
    IF changed <> '{}' THEN PERFORM outdate_search(channel, changed); END IF;
END $$;

-- One-time links, one an author.
CREATE TABLE proofs (
    guild_id       bigint      NOT NULL,
    author_id      bigint      NOT NULL,
    expires_at     timestamptz NOT NULL,
    -- It has let somebody make an account. That stays for the author's later links.
    has_registered boolean     NOT NULL DEFAULT false,
    -- SHA-256 of its code.
    digest         bytea       NOT NULL UNIQUE,
    PRIMARY KEY (guild_id, author_id),
    FOREIGN KEY (guild_id, author_id) REFERENCES imported_authors ON DELETE CASCADE
);

-- The bridge.

CREATE TABLE bridges (
    guild_id bigint NOT NULL PRIMARY KEY REFERENCES guilds ON DELETE CASCADE,
    -- Drawn at each change, so that a node starts the bridge anew.
    revision bigint NOT NULL,
    -- Drawn by the node that runs it. Only the newest run may write.
    run      bigint NOT NULL DEFAULT 0,
    token    text   NOT NULL,
    error    text
);

CREATE TABLE bridged_channels (
    channel_id    bigint NOT NULL PRIMARY KEY REFERENCES channels ON DELETE CASCADE,
    guild_id      bigint NOT NULL REFERENCES bridges ON DELETE CASCADE,
    -- Discord's messages up to this one are left to imports, and later ones to the bridge.
    start_id      bigint NOT NULL,
    -- The last message that was read on Discord, and the last event that was read here.
    remote_cursor bigint NOT NULL,
    local_seq     bigint NOT NULL,
    -- The message that was being sent to Discord. It may have arrived.
    pending_id    bigint,
    webhook_id    bigint,
    webhook_token text,
    error         text
);
CREATE INDEX bridged_channels_guild ON bridged_channels (guild_id);

-- The token, and the names in a move's problems, do not wait for the purge.
CREATE FUNCTION forget_moves() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM bridges WHERE guild_id = NEW.id;
    DELETE FROM moves WHERE guild_id = NEW.id;
    RETURN NULL;
END $$;
CREATE TRIGGER forget_moves AFTER UPDATE OF deleted_at ON guilds FOR EACH ROW
    WHEN (NEW.deleted_at IS NOT NULL) EXECUTE FUNCTION forget_moves();

-- Both ids of each message. They outlast the bridge, so that a later import knows them.
CREATE TABLE bridged_messages (
    channel_id  bigint  NOT NULL REFERENCES channels ON DELETE CASCADE,
    remote_id   bigint  NOT NULL,
    local_id    bigint  NOT NULL,
    is_outgoing boolean NOT NULL,
    PRIMARY KEY (channel_id, remote_id)
);
CREATE INDEX bridged_messages_local ON bridged_messages (channel_id, local_id);

CREATE FUNCTION note_bridged_message() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO bridged_messages VALUES (NEW.channel_id, NEW.idempotency_key, NEW.id, false);
    RETURN NULL;
END $$;
CREATE TRIGGER bridged AFTER INSERT ON messages FOR EACH ROW
    WHEN (NEW.flags & 268435456 <> 0 AND NEW.idempotency_key IS NOT NULL) EXECUTE FUNCTION note_bridged_message();

-- Templates, one a guild.

CREATE TABLE guild_templates (
    guild_id    bigint      NOT NULL PRIMARY KEY REFERENCES guilds ON DELETE CASCADE,
    creator_id  bigint      NOT NULL,
    created_at  timestamptz NOT NULL DEFAULT now(),
    updated_at  timestamptz NOT NULL DEFAULT now(),
    usage_count integer     NOT NULL DEFAULT 0,
    code        text COLLATE "C" NOT NULL UNIQUE,
    name        text        NOT NULL,
    description text,
    -- `serialized_source_guild`.
    source      json        NOT NULL
);
