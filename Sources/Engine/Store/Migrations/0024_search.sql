-- The search index. It is derived from messages and channel_log after their commit, so a lane never touches it.
-- Emptying both tables rebuilds it.

CREATE TABLE search_entries (
    channel_id bigint   NOT NULL,
    message_id bigint   NOT NULL,
    -- Made by the node (SearchTerms): Postgres's own parser depends on the locale and cannot split Chinese or Japanese.
    terms      tsvector NOT NULL,
    PRIMARY KEY (channel_id, message_id)
);
-- Every search reads the whole pending list, so it is kept to 1 MB.
CREATE INDEX search_entries_terms ON search_entries USING gin (terms) WITH (gin_pending_list_limit = 1024);

-- How far each channel is indexed.
CREATE TABLE search_cursors (
    channel_id bigint  NOT NULL PRIMARY KEY,
    message_id bigint  NOT NULL,
    -- The last entry of channel_log that was applied.
    log_seq    bigint  NOT NULL,
    -- Grows with every step. Of two nodes that index the same messages, only the first may write.
    version    bigint  NOT NULL,
    -- The index has reached the channel's newest message at least once.
    is_built   boolean NOT NULL
) WITH (fillfactor = 50);
