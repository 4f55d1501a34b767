-- oldest reader: 11
-- `request_id` is the id of the last entry that the same request made. `undone_by` is the undo that took the change back.
ALTER TABLE audit_entries ADD COLUMN request_id bigint, ADD COLUMN undone_by bigint;
CREATE INDEX audit_entries_bans ON audit_entries (guild_id, substring(body::text FROM '"target_id":"([0-9]+)"')) WHERE action = 22;

-- An undo runs while `due` is set. `entry_ids` lists the entries of all its items, and `item_ends` where each item's end.
CREATE TABLE undos (
    guild_id  bigint    NOT NULL REFERENCES guilds ON DELETE CASCADE,
    id        bigint    NOT NULL,
    body      json      NOT NULL,
    reason    text,
    entry_ids bigint[]  NOT NULL,
    item_ends integer[] NOT NULL,
    finished  integer   NOT NULL DEFAULT 0,
    due       timestamptz,
    PRIMARY KEY (guild_id, id)
);
CREATE UNIQUE INDEX undos_running ON undos (guild_id) WHERE due IS NOT NULL;
CREATE INDEX undos_due ON undos (due) WHERE due IS NOT NULL;
CREATE INDEX undos_age ON undos (id);

CREATE TABLE undo_results (
    guild_id bigint  NOT NULL REFERENCES guilds ON DELETE CASCADE,
    undo_id  bigint  NOT NULL,
    position integer NOT NULL,
    outcome  text    NOT NULL,
    body     json    NOT NULL,
    PRIMARY KEY (guild_id, undo_id, position)
);
CREATE INDEX undo_results_age ON undo_results (undo_id);

-- The replaced pictures of a guild, its roles and its webhooks, whose files an undo needs.
CREATE TABLE former_pictures (
    guild_id    bigint      NOT NULL REFERENCES guilds ON DELETE CASCADE,
    picture     text        NOT NULL,
    replaced_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (guild_id, picture)
);
CREATE INDEX former_pictures_picture ON former_pictures (picture);
CREATE INDEX former_pictures_age ON former_pictures (replaced_at);
CREATE TRIGGER pictures AFTER DELETE ON former_pictures FOR EACH ROW EXECUTE FUNCTION follow_pictures('picture');

CREATE OR REPLACE FUNCTION is_picture_shown(picture text) RETURNS boolean LANGUAGE sql STABLE AS $$
    SELECT EXISTS (SELECT FROM users WHERE avatar = $1) OR EXISTS (SELECT FROM users WHERE banner = $1)
        OR EXISTS (SELECT FROM guilds WHERE icon = $1) OR EXISTS (SELECT FROM guilds WHERE splash = $1)
        OR EXISTS (SELECT FROM guilds WHERE banner = $1) OR EXISTS (SELECT FROM members WHERE avatar = $1)
        OR EXISTS (SELECT FROM members WHERE banner = $1) OR EXISTS (SELECT FROM roles WHERE icon = $1)
        OR EXISTS (SELECT FROM applications WHERE icon = $1) OR EXISTS (SELECT FROM channels WHERE icon = $1)
        OR EXISTS (SELECT FROM webhooks WHERE avatar = $1) OR EXISTS (SELECT FROM webhook_pictures p WHERE p.picture = $1)
        OR EXISTS (SELECT FROM guild_events WHERE image = $1) OR EXISTS (SELECT FROM deleted_items WHERE icon = $1)
        OR EXISTS (SELECT FROM former_pictures p WHERE p.picture = $1)
$$;
