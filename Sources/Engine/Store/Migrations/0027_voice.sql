-- Who is in a voice channel or a call, so that the next owner can invite them again. A row stays for a minute after its user has left.
-- The owner deletes the rows itself, those of a deleted guild or account too.
CREATE TABLE voice_states (
    -- The guild, or the DM.
    host_id  bigint  NOT NULL,
    user_id  bigint  NOT NULL,
    is_guild boolean NOT NULL,
    body     json    NOT NULL,
    PRIMARY KEY (host_id, user_id)
);

-- The stages that are live.
CREATE TABLE stage_instances (
    guild_id   bigint NOT NULL REFERENCES guilds ON DELETE CASCADE,
    channel_id bigint NOT NULL,
    id         bigint NOT NULL,
    topic      text   NOT NULL,
    PRIMARY KEY (guild_id, channel_id)
);

-- An older node cannot load a guild that has a stage channel. From the first one on it therefore refuses to start, and says why.
CREATE FUNCTION require_stage_readers() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE schema_migrations SET oldest_reader = 27 WHERE number = 27 AND oldest_reader < 27;
    RETURN NEW;
END
$$;
CREATE TRIGGER first_stage BEFORE INSERT ON channels FOR EACH ROW WHEN (NEW.kind = 13) EXECUTE FUNCTION require_stage_readers();
