-- The statuses of voice channels.
CREATE TABLE voice_statuses (
    channel_id   bigint  NOT NULL PRIMARY KEY REFERENCES channels ON DELETE CASCADE,
    guild_id     bigint  NOT NULL,
    status       text    NOT NULL,
    -- Whether anybody has been in the channel since the status was set. Only then does an empty channel clear it.
    was_occupied boolean NOT NULL
);
CREATE INDEX voice_statuses_guild ON voice_statuses (guild_id);

-- SET_VOICE_CHANNEL_STATUS was dropped from requests. Whoever may speak gets it, so such requests still pass.
UPDATE roles SET permissions = permissions | (1::bigint << 48) WHERE permissions & (1 << 21) <> 0;
-- A member who is muted by an overwrite must not get it through @everyone.
UPDATE overwrites SET allow_bits = allow_bits | ((allow_bits & (1 << 21)) << 27), deny_bits = deny_bits | ((deny_bits & (1 << 21)) << 27)
WHERE (allow_bits | deny_bits) & (1 << 21) <> 0;
