-- The messages from Discord that lack a file, which the bridge asks for again.
CREATE TABLE bridge_retries (
    channel_id bigint      NOT NULL REFERENCES bridged_channels ON DELETE CASCADE,
    remote_id  bigint      NOT NULL,
    due        timestamptz NOT NULL,
    -- The wait that ends at `due`.
    backoff    interval    NOT NULL,
    PRIMARY KEY (channel_id, remote_id)
);
CREATE INDEX bridge_retries_due ON bridge_retries (channel_id, due);

CREATE OR REPLACE FUNCTION note_deleted_import() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO imported_ids SELECT g.id, 3, NEW.id FROM channels c JOIN imports i USING (guild_id) JOIN guilds g ON g.id = i.guild_id
    WHERE c.id = NEW.channel_id ON CONFLICT DO NOTHING;
    -- A message that came over the bridge has its id on Discord as its key, and an imported one has kept that id.
    DELETE FROM bridge_retries WHERE channel_id = NEW.channel_id
        AND remote_id = CASE WHEN NEW.flags & 268435456 <> 0 THEN NEW.idempotency_key ELSE NEW.id END;
    RETURN NULL;
END $$;
