-- version 0.7, at the start
-- The text that a person has begun to write in a channel, for their other devices.
CREATE TABLE drafts (
    user_id bigint NOT NULL,
    channel_id bigint NOT NULL,
    draft bytea NOT NULL,
    PRIMARY KEY (user_id, channel_id)
);
