-- oldest reader: 11
-- `ceiling` has the permissions that nobody exceeds while the undo runs. `hides_pages` takes the guild's public pages offline for as long.
ALTER TABLE undos ADD COLUMN ceiling jsonb, ADD COLUMN hides_pages boolean NOT NULL DEFAULT false;

CREATE FUNCTION outdate_pages_of_undo() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    -- A cached 404 depends on its channel's id, and the list of published channels on 1.
    PERFORM outdate_pages(VARIADIC ARRAY(SELECT channel_id FROM publications WHERE guild_id = new.guild_id) || ARRAY[new.guild_id, 1]);
    RETURN NULL;
END $$;
CREATE TRIGGER public_pages AFTER UPDATE ON undos FOR EACH ROW
    WHEN (new.hides_pages AND (NOT old.hides_pages OR new.due IS NULL)) EXECUTE FUNCTION outdate_pages_of_undo();

-- Whether a running undo has restored the role, or has given it to this member.
CREATE FUNCTION is_role_withheld(guild bigint, role bigint, member bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN EXISTS (SELECT FROM undos WHERE guild_id = guild AND due IS NOT NULL AND (
        NOT ceiling -> 'roles' @> jsonb_build_array(jsonb_build_array(role::text))
        OR ceiling -> 'members' @> jsonb_build_array(jsonb_build_array(member::text))
            AND NOT ceiling -> 'members' @> jsonb_build_array(jsonb_build_array(member::text, jsonb_build_array(role::text)))));
END $$;

CREATE OR REPLACE FUNCTION reads_private_thread(thread bigint, reader bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN EXISTS (SELECT FROM thread_members WHERE thread_id = thread AND user_id = reader AND NOT only_follows)
        OR EXISTS (
            SELECT FROM channels c
            CROSS JOIN LATERAL (SELECT staff FROM plugin_roles WHERE guild_id = c.guild_id AND bot_id = c.owner_id OFFSET 0) p
            CROSS JOIN LATERAL (SELECT roles FROM members WHERE guild_id = c.guild_id AND user_id = reader OFFSET 0) m
            -- A member's row may name a deleted role for some seconds.
            WHERE c.id = thread AND EXISTS (
                SELECT FROM roles r WHERE guild_id = c.guild_id AND id = ANY (p.staff) AND id = ANY (m.roles)
                    AND NOT is_role_withheld(c.guild_id, r.id, reader)));
END $$;
