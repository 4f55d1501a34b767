-- version 0.7, at the start
CREATE INDEX search_queue_channel ON search_queue (channel_id);

DROP INDEX search_cursors_rechecks;
CREATE INDEX search_cursors_unchecked ON search_cursors (recheck_up_to) WHERE recheck_up_to > 0;

-- Grows when the vocabulary loses a word. Until then, a node need not look for a word that it has seen there.
CREATE TABLE search_words_version (
    id      boolean PRIMARY KEY DEFAULT true CHECK (id),
    version bigint NOT NULL
);

CREATE FUNCTION raise_words_version() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO search_words_version AS v (version) SELECT 1 WHERE EXISTS (SELECT FROM gone)
    ON CONFLICT (id) DO UPDATE SET version = v.version + 1;
    RETURN NULL;
END $$;
CREATE TRIGGER version AFTER DELETE ON search_words REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION raise_words_version();
