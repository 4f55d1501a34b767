-- The manifest of a move by token: what it has read, for the check that compares it with what is stored.
-- Whoever changes a pin or an overwrite here takes it out of the manifest.

ALTER TABLE imports ADD COLUMN may_miss_channels boolean NOT NULL DEFAULT false;
-- A finished move is to be checked again.
ALTER TABLE moves ADD COLUMN is_checking boolean NOT NULL DEFAULT false;

CREATE TABLE moved_channels (
    guild_id   bigint  NOT NULL REFERENCES imports ON DELETE CASCADE,
    channel_id bigint  NOT NULL PRIMARY KEY,
    is_thread  boolean NOT NULL,
    -- The last move could not read all of its messages.
    is_unread  boolean NOT NULL,
    name       text    NOT NULL
);
CREATE INDEX moved_channels_guild ON moved_channels (guild_id, channel_id);

CREATE TABLE moved_overwrites (
    channel_id bigint  NOT NULL REFERENCES moved_channels ON DELETE CASCADE,
    target_id  bigint  NOT NULL,
    allow_bits bigint  NOT NULL,
    deny_bits  bigint  NOT NULL,
    is_role    boolean NOT NULL,
    PRIMARY KEY (channel_id, target_id)
);

CREATE TABLE moved_messages (
    channel_id   bigint   NOT NULL,
    id           bigint   NOT NULL,
    -- How many files it had at the source, and how many of them were stored. Fewer than those now means that somebody removed one.
    files_read   smallint NOT NULL,
    files_stored smallint NOT NULL,
    is_pinned    boolean  NOT NULL,
    -- Its files may have been changed here in a way that their number does not show.
    is_changed   boolean  NOT NULL,
    PRIMARY KEY (channel_id, id)
);

-- An older node's purge does not know the manifest, and a deleted channel must not look like a lost one.
CREATE FUNCTION forget_moved_channel() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF OLD.deleted_at IS NOT NULL OR NOT EXISTS (SELECT FROM guilds WHERE id = OLD.guild_id AND deleted_at IS NULL) THEN
        DELETE FROM moved_channels WHERE channel_id = OLD.id;
        DELETE FROM moved_messages WHERE channel_id = OLD.id;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER manifest AFTER DELETE ON channels FOR EACH ROW WHEN (OLD.guild_id IS NOT NULL) EXECUTE FUNCTION forget_moved_channel();

-- The emoji of other guilds that a moved guild's messages show. Several guilds may need one picture.
CREATE TABLE foreign_emojis (
    guild_id bigint NOT NULL REFERENCES guilds ON DELETE CASCADE,
    id bigint NOT NULL,
    PRIMARY KEY (guild_id, id)
);
CREATE INDEX foreign_emojis_id ON foreign_emojis (id);

CREATE FUNCTION follow_foreign_emojis() RETURNS trigger
    LANGUAGE plpgsql AS $$
BEGIN
    IF TG_OP = 'INSERT' THEN
        PERFORM take_up_file(NEW.id::text);
    ELSIF NOT EXISTS (SELECT FROM foreign_emojis WHERE id = OLD.id) AND NOT EXISTS (SELECT FROM emojis WHERE id = OLD.id) THEN
        PERFORM leave_file(OLD.id::text, format('emojis/%s', OLD.id));
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER pictures AFTER INSERT OR DELETE ON foreign_emojis FOR EACH ROW EXECUTE FUNCTION follow_foreign_emojis();

-- If an emoji's own guild moves here too, deleting the emoji there removes its picture for all.
CREATE FUNCTION forget_foreign_emoji() RETURNS trigger
    LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM foreign_emojis WHERE id = OLD.id;
    RETURN NULL;
END $$;
CREATE TRIGGER foreign_copies AFTER DELETE ON emojis FOR EACH ROW EXECUTE FUNCTION forget_foreign_emoji();
