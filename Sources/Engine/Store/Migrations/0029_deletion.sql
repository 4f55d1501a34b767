-- No stored copy outlives the words or the account that it copies. Triggers see to that, so it holds for older nodes' writes too.
--
-- Nodes read only ids from these copies, and show messages and people as they stand. Older nodes serve the copies as they are, so each
-- stays a valid object. The functions use patterns, because Postgres refuses JSON that holds a NUL and that must not fail a deletion.
-- No pattern matches inside a string, where quotation marks are escaped.

CREATE FUNCTION blank_user(id text, name text) RETURNS text
LANGUAGE sql IMMUTABLE AS $$
    SELECT '{"id":"' || id || '","username":"' || name || '","discriminator":"0","global_name":null,"avatar":null,'
        || '"public_flags":0,"banner":null,"accent_color":null,"avatar_decoration_data":null}'
$$;

-- Replaces the user objects of the people whose ids match the pattern `ids`. Bots and webhooks have another discriminator.
CREATE FUNCTION blank_users(body text, ids text, name text) RETURNS text
LANGUAGE sql IMMUTABLE AS $$
    SELECT regexp_replace(body, '\{"id":"(' || ids || ')","username":"[^"]*","discriminator":"0",(?:[^{}"]|"(?:[^"\\]|\\.)*")*\}',
        blank_user('\1', name), 'g')
$$;

CREATE FUNCTION blank_users(body bytea, ids text DEFAULT '[0-9]+', name text DEFAULT 'unknown_user') RETURNS bytea
LANGUAGE sql STABLE AS $$ SELECT convert_to(blank_users(convert_from(body, 'UTF8'), ids, name), 'UTF8') $$;

-- Messages: the mentions of a forward and the users of an interaction.

-- First, because the trigger needs this lock, and taking it after the rows' locks would deadlock with a running node.
LOCK TABLE messages IN SHARE ROW EXCLUSIVE MODE;
UPDATE messages SET extras = blank_users(extras) WHERE position('"username":'::bytea IN extras) > 0;

CREATE FUNCTION blank_message_users() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    NEW.extras := blank_users(NEW.extras);
    RETURN NEW;
END $$;

CREATE TRIGGER copied_users BEFORE INSERT OR UPDATE OF extras ON messages FOR EACH ROW
    WHEN (position('"username":'::bytea IN NEW.extras) > 0) EXECUTE FUNCTION blank_message_users();

-- The log. Its kinds are 21 MESSAGE_UPDATE, 22 MESSAGE_DELETE, 23 MESSAGE_DELETE_BULK and 24 MESSAGE_REACTION_ADD.

-- Set on a MESSAGE_UPDATE whose message has been changed or deleted since. It has lost its words.
ALTER TABLE channel_log ADD COLUMN is_outdated boolean NOT NULL DEFAULT false;

-- An event without names, member profiles and the message that it replies to.
CREATE FUNCTION without_copies(payload bytea) RETURNS bytea
LANGUAGE sql STABLE AS $$
    SELECT convert_to(regexp_replace(
        regexp_replace(blank_users(convert_from(payload, 'UTF8'), '[0-9]+', 'unknown_user'),
            ',"referenced_message":\{.*?,"epoch":[0-9]+\}', ''),
        '"nick":(?:[^{}["]|"(?:[^"\\]|\\.)*")*"roles":', '"nick":null,"avatar":null,"banner":null,"roles":'), 'UTF8')
$$;

-- The MESSAGE_UPDATE of an entry, with an empty message.
CREATE FUNCTION without_words(entry channel_log) RETURNS bytea
LANGUAGE sql STABLE AS $$
    SELECT convert_to(format(
        '{"id":"%s","channel_id":"%s","author":%s,"content":""%s,"mention_everyone":false,"mentions":[],"mention_roles":[],'
            || '"attachments":[],"embeds":[],"components":[],"type":0,"flags":0%s,"seq":%s,"epoch":%s}',
        entry.message_id, entry.channel_id, blank_user(substring(body FROM '"author":\{"id":"([0-9]+)"'), 'unknown_user'),
        substring(body FROM ',"timestamp":.*?,"pinned":(?:true|false)'),
        (SELECT ',"guild_id":"' || guild_id || '"' FROM channels WHERE id = entry.channel_id), entry.seq, entry.epoch), 'UTF8')
    FROM convert_from(entry.payload, 'UTF8') AS body
$$;

UPDATE channel_log l SET payload = without_words(l), is_outdated = true
FROM (SELECT channel_id, message_id, max(seq) AS seq FROM channel_log WHERE kind = 21 GROUP BY 1, 2) newest
WHERE l.kind = 21 AND l.channel_id = newest.channel_id AND l.message_id = newest.message_id AND (l.seq < newest.seq
    OR NOT EXISTS (SELECT FROM messages m WHERE m.channel_id = l.channel_id AND m.id = l.message_id AND m.deleted_seq IS NULL));
UPDATE channel_log SET payload = without_copies(payload)
WHERE kind IN (21, 24) AND NOT is_outdated AND position('"username":'::bytea IN payload) > 0;
-- Earlier versions left the log of a deleted channel to expire.
DELETE FROM channel_log l WHERE NOT EXISTS (SELECT FROM channels WHERE id = l.channel_id);

-- At most one row a message, so an edit costs the same however many came before it.
CREATE INDEX channel_log_updates ON channel_log (channel_id, message_id) WHERE kind = 21 AND NOT is_outdated;

CREATE FUNCTION blank_logged_copies() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    NEW.payload := without_copies(NEW.payload);
    RETURN NEW;
END $$;

CREATE TRIGGER copies BEFORE INSERT ON channel_log FOR EACH ROW
    WHEN (NEW.kind IN (21, 24) AND position('"username":'::bytea IN NEW.payload) > 0) EXECUTE FUNCTION blank_logged_copies();

CREATE FUNCTION outdate_updates() RETURNS trigger
LANGUAGE plpgsql AS $$
DECLARE
    ids     bigint[] := ARRAY[NEW.message_id];
    message bigint;
BEGIN
    IF NEW.kind = 23 THEN
        ids := format('{%s}', substring(encode(NEW.payload, 'escape') FROM '"ids":\[([0-9",]*)\]'));
    END IF;
    FOREACH message IN ARRAY ids LOOP
        -- "+ 0" keeps the planner from walking the channel's whole log by its primary key.
        UPDATE channel_log l SET payload = without_words(l), is_outdated = true
        WHERE channel_id = NEW.channel_id AND message_id = message AND kind = 21 AND NOT is_outdated AND seq + 0 < NEW.seq;
    END LOOP;
    RETURN NULL;
END $$;

-- It runs when all entries of its batch are in, so it also finds an edit of the same batch.
CREATE TRIGGER outdated AFTER INSERT ON channel_log FOR EACH ROW
    WHEN (NEW.kind IN (21, 22, 23)) EXECUTE FUNCTION outdate_updates();

-- Reports and the audit log keep names until the account is deleted. Action 24 is MEMBER_UPDATE.

CREATE INDEX audit_entries_members ON audit_entries (substring(body::text FROM '"target_id":"([0-9]+)"')) WHERE action = 24;

CREATE FUNCTION forget_names(person bigint, name text) RETURNS void
LANGUAGE sql AS $$
    UPDATE audit_entries
    SET body = regexp_replace(body::text, '\{"key":"nick"(?:[^{}"]|"(?:[^"\\]|\\.)*")*\}', '{"key":"nick"}')::json
    WHERE action = 24 AND substring(body::text FROM '"target_id":"([0-9]+)"') = person::text;
    UPDATE reports SET username = CASE user_id WHEN person THEN name ELSE username END,
        message = blank_users(message::text, person::text, name)::json
    WHERE user_id = person OR position(person::text IN message::text) > 0;
$$;

CREATE FUNCTION forget_names_of_deleted() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    PERFORM forget_names(NEW.id, NEW.username);
    RETURN NULL;
END $$;

CREATE TRIGGER names_of_deleted AFTER UPDATE OF username ON users FOR EACH ROW
    WHEN (is_deleted_person(NEW.is_bot, NEW.username)) EXECUTE FUNCTION forget_names_of_deleted();

SELECT forget_names(id, username) FROM users WHERE is_deleted_person(is_bot, username);
