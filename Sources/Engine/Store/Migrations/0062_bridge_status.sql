ALTER TABLE bridged_channels
    -- The time of the oldest message or change that has not crossed yet.
    ADD COLUMN waiting_since timestamptz,
    -- Why the last message that was skipped or changed did not cross as it was.
    ADD COLUMN skipped       text,
    ADD COLUMN skipped_at    timestamptz;
