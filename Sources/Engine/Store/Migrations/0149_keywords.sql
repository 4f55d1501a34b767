-- version 0.7, at the start
-- Keywords (docs/internals/push.md). A column `xid` holds the writing transaction, so that a node can read what is new to it.

-- It follows from the setting `notification_keywords`. Equal words have one id, whoever has chosen them.
CREATE TABLE keywords (
    user_id  bigint NOT NULL,
    id       bigint NOT NULL,
    -- Earlier messages do not count. Their hits would tell that somebody else has this keyword.
    first_id bigint NOT NULL,
    xid      bigint NOT NULL DEFAULT pg_current_xact_id()::text::bigint,
    words    text COLLATE "C" NOT NULL,
    PRIMARY KEY (user_id, id)
);
CREATE INDEX keywords_holders ON keywords (id, user_id);
CREATE INDEX keywords_new ON keywords (xid);

-- One row for a keyword in a message, however many people have it.
CREATE TABLE keyword_hits (
    channel_id bigint NOT NULL,
    message_id bigint NOT NULL,
    keyword_id bigint NOT NULL,
    guild_id   bigint NOT NULL,
    author_id  bigint NOT NULL,
    PRIMARY KEY (channel_id, message_id, keyword_id)
);
CREATE INDEX keyword_hits_recent ON keyword_hits (keyword_id, guild_id, message_id);

-- The channels in which a keyword's hits have changed. Every node reads them, for its own clients.
CREATE TABLE keyword_changes (
    xid        bigint NOT NULL DEFAULT pg_current_xact_id()::text::bigint,
    keyword_id bigint NOT NULL,
    channel_id bigint NOT NULL,
    guild_id   bigint NOT NULL,
    -- Null if the messages have several.
    author_id  bigint,
    created_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (xid, keyword_id, channel_id)
);

-- Whatever removes a message removes its entry in the search index.
CREATE FUNCTION forget_keyword_hits() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
    WITH gone AS (DELETE FROM keyword_hits WHERE channel_id = OLD.channel_id AND message_id = OLD.message_id RETURNING *)
    INSERT INTO keyword_changes (keyword_id, channel_id, guild_id) SELECT keyword_id, channel_id, guild_id FROM gone
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;

-- Older hits have expired.
CREATE TRIGGER keyword_hits AFTER DELETE ON search_entries FOR EACH ROW
    WHEN (OLD.message_id >> 22 > date_part('epoch', now() - interval '32 days') * 1000 - 1420070400000)
    EXECUTE FUNCTION forget_keyword_hits();

CREATE OR REPLACE FUNCTION push_audience(channel bigint, reason text, target bigint) RETURNS bigint[] LANGUAGE plpgsql STABLE AS $$
DECLARE
    c record;
BEGIN
    SELECT guild_id, parent_id, kind INTO c FROM channels WHERE id = channel;
    IF reason = 'keyword' THEN
        RETURN ARRAY(SELECT user_id FROM keywords k WHERE id = target
            AND (SELECT true FROM members WHERE guild_id = c.guild_id AND user_id = k.user_id));
    ELSIF reason = 'all' AND c.kind IN (10, 11, 12) THEN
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
