-- Whether a bot began this DM without a message request, because it shared a guild with the recipient.
ALTER TABLE dm_pairs ADD COLUMN skipped_request boolean NOT NULL DEFAULT false;
