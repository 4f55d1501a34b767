-- Imports that are under way or finished. A guild's own rows are written last, so nobody sees half of it.
CREATE TABLE imports (
    guild_id    bigint   NOT NULL PRIMARY KEY,
    -- A digest of the messages' ids. An interrupted import goes on only with the same messages.
    fingerprint bigint   NOT NULL,
    -- Drawn by each run. Only the newest run may write.
    run         bigint   NOT NULL,
    -- The import has finished, and the nodes are still to be told.
    is_new      boolean  NOT NULL DEFAULT false,
    -- The channels that may have messages already; empty once the import has finished.
    channels    bigint[] NOT NULL
);

-- The people of an import. Each has a row in users, a placeholder that cannot log in.
CREATE TABLE imported_authors (
    guild_id      bigint   NOT NULL REFERENCES guilds ON DELETE CASCADE,
    user_id       bigint   NOT NULL,
    message_count bigint   NOT NULL,
    -- The account whose claim was confirmed.
    claimed_by    bigint,
    -- The messages and reactions are still being passed to that account.
    is_moving     boolean  NOT NULL DEFAULT false,
    name          text     NOT NULL,
    roles         bigint[] NOT NULL,
    PRIMARY KEY (guild_id, user_id)
);
CREATE INDEX imported_authors_moving ON imported_authors (guild_id) WHERE is_moving;

-- Claims that wait for an administrator: one a member. Several members may claim one author, so a false claim blocks nobody.
CREATE TABLE author_claims (
    guild_id    bigint NOT NULL,
    claimant_id bigint NOT NULL,
    author_id   bigint NOT NULL,
    PRIMARY KEY (guild_id, claimant_id),
    FOREIGN KEY (guild_id, claimant_id) REFERENCES members ON DELETE CASCADE
);
