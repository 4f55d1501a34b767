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
