-- oldest reader: 11
-- What each kick, ban or prune took from a person, so that they get it back if the owner undoes its audit entry.
CREATE TABLE removals (
    user_id      bigint   NOT NULL,
    guild_id     bigint   NOT NULL REFERENCES guilds ON DELETE CASCADE,
    entry_id     bigint   NOT NULL,
    thread_ids   bigint[] NOT NULL,
    followed_ids bigint[] NOT NULL,
    option_ids   bigint[] NOT NULL,
    body         json     NOT NULL,
    PRIMARY KEY (user_id, guild_id, entry_id)
);
CREATE INDEX removals_guild ON removals (guild_id);
CREATE INDEX removals_entry ON removals (entry_id);
