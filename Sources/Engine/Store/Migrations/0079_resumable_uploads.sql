-- Files that arrive in several requests, until a message takes them.
CREATE TABLE resumable_uploads (
    id         bigint      PRIMARY KEY,
    user_id    bigint      NOT NULL,
    bytes      bigint      NOT NULL,
    received   bigint      NOT NULL DEFAULT 0 CHECK (received <= bytes),
    chunks     integer     NOT NULL DEFAULT 0,
    -- How many requests have tried to send it.
    sends      integer     NOT NULL DEFAULT 0,
    -- The header Upload-Metadata.
    metadata   text        NOT NULL,
    -- No later than its chunks, which go a day after begin_upload.
    expires_at timestamptz NOT NULL DEFAULT now() + interval '1 day'
);
CREATE INDEX resumable_uploads_user ON resumable_uploads (user_id);
CREATE INDEX resumable_uploads_expiry ON resumable_uploads (expires_at);

-- Each chunk is an object in the storage. Its key is also its name in files.
CREATE TABLE upload_chunks (
    upload_id bigint NOT NULL REFERENCES resumable_uploads ON DELETE CASCADE,
    start     bigint NOT NULL,
    key       text   COLLATE "C" NOT NULL,
    PRIMARY KEY (upload_id, start)
);

-- Whether an account may begin one more upload. The lock lasts until that is committed.
CREATE FUNCTION has_room_for_upload(account bigint, most integer, room bigint) RETURNS boolean
    LANGUAGE plpgsql AS $$
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('resumable_uploads'), hashint8(account));
    RETURN (SELECT count(*) < most AND coalesce(sum(bytes), 0) <= room FROM resumable_uploads
        WHERE user_id = account AND expires_at > now());
END $$;

-- It skips the delay before erasing, because no restore needs a chunk.
CREATE FUNCTION remove_chunk() RETURNS trigger
    LANGUAGE plpgsql AS $$
BEGIN
    UPDATE files SET holds = 0, removal = 1, due = now() WHERE name = OLD.key AND removal = 0;
    RETURN NULL;
END $$;
CREATE TRIGGER file_of_deleted AFTER DELETE ON upload_chunks FOR EACH ROW EXECUTE FUNCTION remove_chunk();

CREATE FUNCTION forget_resumable_uploads() RETURNS trigger
    LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM resumable_uploads WHERE user_id = OLD.id;
    RETURN NULL;
END $$;
CREATE TRIGGER resumable_uploads_of_deleted AFTER UPDATE OF username ON users FOR EACH ROW
    WHEN (is_deleted_person(NEW.is_bot, NEW.username)) EXECUTE FUNCTION forget_resumable_uploads();
-- A bot has its application's id.
CREATE TRIGGER resumable_uploads_of_deleted AFTER DELETE ON applications FOR EACH ROW
    EXECUTE FUNCTION forget_resumable_uploads();
