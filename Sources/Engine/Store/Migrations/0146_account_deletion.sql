-- version 0.7, when the version rises
-- Every node now deletes a person's rows by the declarations in `Table.all`. Only 0.6 left these to triggers.
DROP FUNCTION forget_administered_person, forget_in_deleted_guilds, forget_in_deleted_items, forget_join_requests,
    forget_notices, forget_oauth_grants, forget_origin, forget_plugin_data, forget_remotes, forget_restrictions,
    forget_resumable_uploads, forget_schedules, reserve_username CASCADE;
DROP TRIGGER plugin_posts_of_deleted ON users;
DROP TRIGGER sponsor_of_deleted ON users;

-- The rows that a bot has too. They need a trigger, because a bot also goes with its plugin, and in a restore.
CREATE FUNCTION forget_account() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM deleted_items WHERE kind = 3 AND deleted_by = OLD.id;
    WITH blanked AS (
        UPDATE members m SET nick = NULL, avatar = NULL, banner = NULL, bio = DEFAULT
        WHERE user_id = OLD.id AND (SELECT is_kept FROM guilds WHERE id = m.guild_id) RETURNING guild_id)
    UPDATE deleted_items SET holders = holders || OLD.id WHERE id = 0 AND guild_id = ANY (ARRAY(TABLE blanked));
    DELETE FROM deleted_overwrites WHERE target_id = OLD.id AND target_kind = 1;
    UPDATE deleted_items SET holders = array_remove(holders, OLD.id) WHERE kind = 2 AND OLD.id = ANY (holders);
    DELETE FROM plugin_data WHERE user_id = OLD.id AND user_id <> 0;
    DELETE FROM plugin_data d USING imported_authors a
    WHERE a.claimed_by = OLD.id AND (d.guild_id, d.user_id) = (a.guild_id, a.user_id) AND d.user_id <> 0;
    DELETE FROM plugin_timers t USING imported_authors a
    WHERE a.claimed_by = OLD.id AND (t.guild_id, t.user_id) = (a.guild_id, a.user_id) AND t.user_id <> 0;
    DELETE FROM plugin_timers WHERE user_id = OLD.id AND user_id <> 0;
    DELETE FROM plugin_logs WHERE strpos(message, OLD.id::text) > 0;
    DELETE FROM absent_mutes WHERE user_id = OLD.id;
    DELETE FROM overwrites WHERE target_id = OLD.id AND target_kind = 1;
    DELETE FROM resumable_uploads WHERE user_id = OLD.id;
    RETURN NULL;
END $$;
CREATE TRIGGER account_of_deleted AFTER UPDATE OF username ON users FOR EACH ROW
    WHEN (is_deleted_person(NEW.is_bot, NEW.username)) EXECUTE FUNCTION forget_account();
CREATE TRIGGER account_of_deleted AFTER DELETE ON applications FOR EACH ROW EXECUTE FUNCTION forget_account();

-- Only a trigger sees both the former name and the one that is left.
CREATE OR REPLACE FUNCTION forget_names_of_deleted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    PERFORM forget_names(NEW.id, NEW.username);
    IF NOT is_deleted_person(OLD.is_bot, OLD.username) THEN
        INSERT INTO reserved_usernames VALUES (sha256(convert_to(OLD.username, 'UTF8')), now() + interval '30 days')
        ON CONFLICT (name_sha256) DO UPDATE SET expires_at = excluded.expires_at;
    END IF;
    RETURN NULL;
END $$;

CREATE OR REPLACE FUNCTION withdraw_plugin_posts() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    is_final boolean;
BEGIN
    IF TG_TABLE_NAME = 'channels' THEN
        is_final := NEW.deleted_at IS NOT NULL AND NOT NEW.is_kept;
        IF is_final THEN DELETE FROM plugin_posts WHERE channel_id = OLD.id; END IF;
        UPDATE plugin_posts SET is_withdrawn = is_withdrawn OR is_final, due = coalesce(due, now())
        WHERE source_channel_id = ANY (OLD.id || ARRAY(
            SELECT id FROM channels WHERE parent_id = OLD.id AND deleted_at IS NULL AND kind IN (10, 11, 12)));
    ELSIF is_kept_message(OLD.channel_id, OLD.id) THEN
        UPDATE plugin_posts SET due = coalesce(due, now()) WHERE source_channel_id = OLD.channel_id AND source_id = OLD.id;
    ELSE
        PERFORM end_message(OLD.channel_id, OLD.id);
    END IF;
    RETURN NULL;
END $$;
