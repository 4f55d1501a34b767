-- Finds the DMs that only the other person has opened. `AuthorIndexes` indexes a large table later, without blocking writers.
DO $$ BEGIN
    IF pg_relation_size('dm_pairs') < 8 << 20 THEN CREATE INDEX dm_pairs_high ON dm_pairs (high_user_id); END IF;
END $$;
