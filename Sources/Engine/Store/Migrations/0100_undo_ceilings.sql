-- oldest reader: 11
-- `ceiling` has the permissions that nobody exceeds while the undo runs. `hides_pages` takes the guild's public pages offline for as long.
ALTER TABLE undos ADD COLUMN ceiling json, ADD COLUMN hides_pages boolean NOT NULL DEFAULT false;

CREATE FUNCTION outdate_pages_of_undo() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    -- A cached 404 depends on its channel's id, and the list of published channels on 1.
    PERFORM outdate_pages(VARIADIC ARRAY(SELECT channel_id FROM publications WHERE guild_id = new.guild_id) || ARRAY[new.guild_id, 1]);
    RETURN NULL;
END $$;
CREATE TRIGGER public_pages AFTER UPDATE ON undos FOR EACH ROW
    WHEN (new.hides_pages AND (NOT old.hides_pages OR new.due IS NULL)) EXECUTE FUNCTION outdate_pages_of_undo();
