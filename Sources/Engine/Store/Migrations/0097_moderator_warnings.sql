-- oldest reader: 11
-- Each moderator's latest deletions and bans, and the warning that the guild's owner gets about them.
CREATE TABLE moderator_warnings (
    guild_id   bigint   NOT NULL REFERENCES guilds ON DELETE CASCADE,
    user_id    bigint   NOT NULL,
    -- The id of an audit entry for each point, newest first.
    points     bigint[] NOT NULL,
    -- The entry with which they reached the threshold.
    warning_id bigint,
    due        timestamptz,
    -- The deleted messages that do not make a whole point yet.
    messages   integer  NOT NULL DEFAULT 0,
    PRIMARY KEY (guild_id, user_id)
);
CREATE INDEX moderator_warnings_due ON moderator_warnings (due) WHERE due IS NOT NULL;
