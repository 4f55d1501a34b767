-- Bookmarks, reminders and scheduled messages go with their channel or guild. People's actors hold some of them and announce their
-- removal, so they are queued here (OrphanedEntries.swift).

CREATE TABLE orphaned_entries (
    user_id    bigint      NOT NULL,
    subject_id bigint      NOT NULL,
    due        timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (user_id, subject_id)
);
CREATE INDEX orphaned_entries_due ON orphaned_entries (due, user_id, subject_id);

CREATE FUNCTION id_in_entry(entry bytea, key text) RETURNS bigint
LANGUAGE sql IMMUTABLE AS $$ SELECT substring(encode(entry, 'escape') FROM '"' || key || '": ?"([0-9]+)"')::bigint $$;

CREATE INDEX saved_messages_channel ON saved_messages (id_in_entry(save_data, 'channel_id'));
CREATE INDEX reminders_channel ON reminders (id_in_entry(reminder, 'channel_id'));
CREATE INDEX reminders_guild ON reminders (id_in_entry(reminder, 'guild_id'));
CREATE INDEX scheduled_messages_channel ON scheduled_messages (channel_id);

-- A pending reminder follows its bookmark, event or scheduled message.
CREATE VIEW personal_entries (user_id, subject_id, channel_id, guild_id) AS
    SELECT user_id, message_id, id_in_entry(save_data, 'channel_id'), NULL::bigint FROM saved_messages
    UNION ALL SELECT user_id, subject_id, id_in_entry(reminder, 'channel_id'), id_in_entry(reminder, 'guild_id') FROM reminders
    UNION ALL SELECT user_id, id, channel_id, NULL::bigint FROM scheduled_messages;

CREATE FUNCTION orphan_entries() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF TG_TABLE_NAME = 'guilds' THEN
        INSERT INTO orphaned_entries SELECT user_id, subject_id FROM personal_entries WHERE guild_id = OLD.id ON CONFLICT DO NOTHING;
    ELSE
        INSERT INTO orphaned_entries SELECT user_id, subject_id FROM personal_entries WHERE channel_id = OLD.id ON CONFLICT DO NOTHING;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER orphaned_entries AFTER DELETE ON guilds FOR EACH ROW EXECUTE FUNCTION orphan_entries();
CREATE TRIGGER orphaned_entries AFTER DELETE ON channels FOR EACH ROW EXECUTE FUNCTION orphan_entries();
