-- Announcement channels and message requests.

-- A follower is a webhook with a source. It gets what is published after `created_at`.
ALTER TABLE webhooks ADD COLUMN source_channel_id bigint, ADD COLUMN created_at timestamptz NOT NULL DEFAULT now();
CREATE INDEX webhooks_source ON webhooks (source_channel_id, id) WHERE source_channel_id IS NOT NULL;

-- Published messages, and the outbox of their copies (I11). A change of the message marks one row, however many follow. A job then goes
-- through the followers in passes, a page at a time.
CREATE TABLE crossposts (
    message_id   bigint      NOT NULL PRIMARY KEY,
    channel_id   bigint      NOT NULL,
    published_at timestamptz NOT NULL DEFAULT now(),
    -- When a node is to take the next page; null while the copies are current.
    due          timestamptz DEFAULT now(),
    -- Some followers may still lack their copy.
    is_new       boolean     NOT NULL DEFAULT true,
    is_deleted   boolean     NOT NULL DEFAULT false,
    -- Since this pass began: the message has changed, a delivery has failed.
    is_changed   boolean     NOT NULL DEFAULT false,
    has_failed   boolean     NOT NULL DEFAULT false,
    -- The last webhook that this pass has reached; 0 before a pass.
    after_id     bigint      NOT NULL DEFAULT 0,
    -- Counts the pages given out, so that a node which has taken too long cannot move the pass on.
    attempt      bigint      NOT NULL DEFAULT 0
);

CREATE INDEX crossposts_due ON crossposts (due) WHERE due IS NOT NULL;
CREATE INDEX crossposts_channel ON crossposts (channel_id, published_at);

-- Written with the copy itself, so the key refuses a second one. A row outlives its webhook, and a copy that a moderator deletes.
CREATE TABLE crosspost_copies (
    source_id  bigint NOT NULL REFERENCES crossposts,
    webhook_id bigint NOT NULL,
    channel_id bigint NOT NULL REFERENCES channels ON DELETE CASCADE,
    message_id bigint NOT NULL,
    -- The webhook's creator, whose access decides on edits; null if the webhook was gone already.
    creator_id bigint,
    PRIMARY KEY (source_id, webhook_id)
);

CREATE INDEX crosspost_copies_channel ON crosspost_copies (channel_id);

CREATE FUNCTION mark_crosspost() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF OLD.flags & 1 = 0 THEN
        INSERT INTO crossposts (message_id, channel_id) VALUES (OLD.id, OLD.channel_id) ON CONFLICT DO NOTHING;
    END IF;
    UPDATE crossposts
    SET is_changed = true, due = coalesce(due, now()), is_deleted = TG_OP = 'DELETE' OR NEW.deleted_seq IS NOT NULL
    WHERE message_id = OLD.id;
    RETURN NULL;
END $$;

-- Flag 1 is CROSSPOSTED. Rows are removed with their channel or guild.
CREATE TRIGGER crosspost_of_changed AFTER UPDATE OF flags, content, extras ON messages FOR EACH ROW
    WHEN ((OLD.flags | NEW.flags) & 1 <> 0) EXECUTE FUNCTION mark_crosspost();
CREATE TRIGGER crosspost_of_removed AFTER DELETE ON messages FOR EACH ROW
    WHEN (OLD.flags & 1 <> 0 AND OLD.deleted_seq IS NULL) EXECUTE FUNCTION mark_crosspost();

-- A pattern finds the source, because Postgres refuses JSON that holds a NUL. Inside a string the quotation marks are escaped.
CREATE FUNCTION note_crosspost_copy() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO crosspost_copies VALUES (
        substring(convert_from(NEW.extras, 'UTF8') FROM '"reference":\{"type":0,"channel":"[0-9]+","message":"([0-9]+)"')::bigint,
        NEW.author_id, NEW.channel_id, NEW.id, (SELECT creator_id FROM webhooks WHERE id = NEW.author_id));
    RETURN NULL;
END $$;

-- Flag 2 is IS_CROSSPOST.
CREATE TRIGGER crosspost_copy AFTER INSERT ON messages FOR EACH ROW
    WHEN (NEW.flags & 2 <> 0) EXECUTE FUNCTION note_crosspost_copy();

-- The DMs that a stranger has begun and the person has not accepted.
CREATE TABLE message_requests (
    user_id    bigint NOT NULL,
    channel_id bigint NOT NULL,
    sender_id  text   NOT NULL,
    PRIMARY KEY (user_id, channel_id)
);
