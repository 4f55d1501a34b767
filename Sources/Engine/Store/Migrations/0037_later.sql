-- Reminders and scheduled messages. Each column `due` says when a node is to work on the row (DueTable.swift).

-- Reminders that have not fired. The subject is a message in the channel `scope_id` (kind 1), an event of that guild (2), or a
-- scheduled message that could not be sent to that channel (3).
CREATE TABLE pending_reminders (
    user_id    bigint      NOT NULL,
    subject_id bigint      NOT NULL,
    kind       smallint    NOT NULL,
    scope_id   bigint      NOT NULL,
    due_at     timestamptz NOT NULL,
    due        timestamptz NOT NULL,
    PRIMARY KEY (user_id, subject_id)
);
CREATE INDEX pending_reminders_due ON pending_reminders (due, user_id, subject_id);

-- Reminders that have fired, until their person dismisses them. They hold only ids and a time.
CREATE TABLE reminders (
    user_id    bigint NOT NULL,
    subject_id bigint NOT NULL,
    -- UTF-8 JSON, as REMINDER_CREATE shows it.
    reminder   bytea  NOT NULL,
    PRIMARY KEY (user_id, subject_id)
);

-- The devices that have not been told of a reminder.
CREATE TABLE reminder_pushes (
    user_id    bigint      NOT NULL,
    subject_id bigint      NOT NULL,
    login_id   bigint      NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    due        timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (user_id, subject_id, login_id),
    FOREIGN KEY (user_id, subject_id) REFERENCES reminders ON DELETE CASCADE
);
CREATE INDEX reminder_pushes_due ON reminder_pushes (due, user_id, subject_id, login_id);

-- A trigger, so that a bookmark which an older node removes loses its reminder too.
CREATE FUNCTION follow_bookmarks() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF TG_OP <> 'INSERT' THEN
        DELETE FROM pending_reminders WHERE user_id = OLD.user_id AND subject_id = OLD.message_id;
    END IF;
    IF TG_OP <> 'DELETE' THEN
        INSERT INTO pending_reminders
        SELECT NEW.user_id, NEW.message_id, 1, channel_id, due_at, due_at
        FROM json_to_record(convert_from(NEW.save_data, 'UTF8')::json) AS saved (channel_id bigint, due_at timestamptz)
        WHERE due_at IS NOT NULL ON CONFLICT DO NOTHING;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER reminders AFTER INSERT OR UPDATE OR DELETE ON saved_messages FOR EACH ROW EXECUTE FUNCTION follow_bookmarks();

-- The transaction that fires a reminder ends its wait, so it fires once.
CREATE FUNCTION follow_reminders() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM pending_reminders WHERE user_id = NEW.user_id AND subject_id = NEW.subject_id
        AND due_at = (convert_from(NEW.reminder, 'UTF8')::json ->> 'due_at')::timestamptz;
    INSERT INTO reminder_pushes (user_id, subject_id, login_id)
    SELECT user_id, NEW.subject_id, login_id FROM push_subscriptions WHERE user_id = NEW.user_id ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER fired AFTER INSERT OR UPDATE ON reminders FOR EACH ROW EXECUTE FUNCTION follow_reminders();

-- Like a draft, a scheduled message is its author's. It outlives its channel, so that the text is not lost.
CREATE TABLE scheduled_messages (
    id         bigint      NOT NULL PRIMARY KEY,
    user_id    bigint      NOT NULL,
    channel_id bigint      NOT NULL,
    -- Grows with each edit and with the end of each try, so that a try which was given up cannot commit.
    revision   bigint      NOT NULL DEFAULT 0,
    send_at    timestamptz NOT NULL,
    due        timestamptz,
    -- A node is trying to send it, and its author cannot change it.
    is_sending boolean     NOT NULL DEFAULT false,
    -- When its author last changed it, and the retries since then.
    changed_at timestamptz NOT NULL DEFAULT now(),
    retries    integer     NOT NULL DEFAULT 0,
    nonce      text,
    -- UTF-8 JSON: the body of the message create, its files as in messages.extras, and the error that refused it.
    body       bytea       NOT NULL,
    files      bytea,
    failure    bytea,
    UNIQUE (user_id, nonce)
);
CREATE INDEX scheduled_messages_due ON scheduled_messages (due, channel_id, id) WHERE due IS NOT NULL;

CREATE VIEW scheduled_uploads AS
    SELECT s.channel_id, s.id AS message_id, file.id, s.user_id, file.bytes, file.filename
    FROM scheduled_messages s, uploads_of_message(s.channel_id, s.id, s.user_id, s.files) AS file WHERE s.files IS NOT NULL;

-- What quotas count and administrators see.
CREATE VIEW all_uploads AS
    SELECT channel_id, message_id, id, user_id, bytes, filename, false AS is_scheduled FROM uploads
    UNION ALL SELECT *, true FROM scheduled_uploads;

-- Its files stay uploads that nothing has taken up, without an end. The message that is sent takes them up, which removes their rows.
CREATE FUNCTION follow_scheduled_files() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    UPDATE files SET due = CASE WHEN TG_OP <> 'INSERT' THEN now() END
    WHERE key IS NOT NULL AND NOT is_left AND removal = 0 AND name = ANY (ARRAY(
        SELECT name FROM files_of_message(coalesce(OLD.files, NEW.files))
        EXCEPT SELECT name FROM files_of_message(CASE TG_OP WHEN 'UPDATE' THEN NEW.files END)));
    RETURN NULL;
END $$;
CREATE TRIGGER files_of_new AFTER INSERT ON scheduled_messages FOR EACH ROW
    WHEN (NEW.files IS NOT NULL) EXECUTE FUNCTION follow_scheduled_files();
CREATE TRIGGER files_of_changed AFTER UPDATE OF files ON scheduled_messages FOR EACH ROW
    WHEN (OLD.files IS NOT NULL) EXECUTE FUNCTION follow_scheduled_files();
CREATE TRIGGER files_of_removed AFTER DELETE ON scheduled_messages FOR EACH ROW
    WHEN (OLD.files IS NOT NULL) EXECUTE FUNCTION follow_scheduled_files();

-- It runs in the transaction that stores the message, so that is stored once.
CREATE FUNCTION finish_scheduled_message(scheduled bigint, tried bigint) RETURNS void
LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM scheduled_messages WHERE id = scheduled AND revision = tried;
    IF NOT FOUND THEN
        RAISE integrity_constraint_violation
            USING MESSAGE = format('scheduled message %s has changed', scheduled), CONSTRAINT = 'scheduled_message_changed';
    END IF;
END $$;

CREATE FUNCTION forget_schedules() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM scheduled_messages WHERE user_id = NEW.id;
    DELETE FROM pending_reminders WHERE user_id = NEW.id;
    DELETE FROM reminders WHERE user_id = NEW.id;
    RETURN NULL;
END $$;
CREATE TRIGGER schedules_of_deleted AFTER UPDATE OF username ON users FOR EACH ROW
    WHEN (is_deleted_person(NEW.is_bot, NEW.username)) EXECUTE FUNCTION forget_schedules();
