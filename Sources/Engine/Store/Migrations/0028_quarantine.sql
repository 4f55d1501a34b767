-- Attachments that no node serves. A row outlives the file's message, because a forward may still show the file.
CREATE TABLE quarantined_files (
    id         bigint      NOT NULL PRIMARY KEY,
    reason     text        NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now()
);

CREATE FUNCTION forget_quarantine() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM quarantined_files WHERE id = OLD.name::bigint;
    RETURN NULL;
END $$;

-- A removed file's row goes when no node has the file any more.
CREATE TRIGGER quarantine_of_removed AFTER DELETE ON files FOR EACH ROW
    WHEN (OLD.removal = 2 AND OLD.key LIKE 'attachments/%' AND OLD.name ~ '^[0-9]+$') EXECUTE FUNCTION forget_quarantine();

-- Administrators' notices that their recipients have not dismissed.
CREATE TABLE server_notices (
    user_id    bigint      NOT NULL,
    id         bigint      NOT NULL,
    text       text        NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (user_id, id)
);

CREATE FUNCTION forget_notices() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM server_notices WHERE user_id = NEW.id;
    RETURN NULL;
END $$;

CREATE TRIGGER notices_of_deleted AFTER UPDATE OF username ON users FOR EACH ROW
    WHEN (is_deleted_person(NEW.is_bot, NEW.username)) EXECUTE FUNCTION forget_notices();

-- As in step 15, but for JSON with a NUL, from which Postgres takes no field. Escaped backslashes are respelled first, so that the
-- text after one is not taken for a NUL.
CREATE OR REPLACE FUNCTION files_of_message(extras bytea)
    RETURNS TABLE (name text, filename text, is_own boolean, is_listed boolean)
    LANGUAGE sql STABLE AS $$
    WITH message AS (
        SELECT replace(replace(convert_from(extras, 'UTF8'), E'\\\\', E'\\u005c'), E'\\u0000', E'\\ufffd')::json AS content)
    SELECT file ->> 'id', file ->> 'filename', true, true
    FROM message, json_array_elements(content -> 'attachments') AS file
    UNION
    SELECT address[1], NULL, false, position(format('"id":"%s"', address[1]) IN content ->> 'snapshots') > 0
    FROM message, regexp_matches(content ->> 'snapshots', '"[a-z_]*url":"attachment:///[0-9]+/([0-9]+)/', 'g') AS address
$$;
