-- The token of a sign-in that has not passed every check, and the hash of the ticket with which a second factor completes it.
ALTER TABLE home_tokens ADD COLUMN pending_hash bytea, ADD COLUMN pending_ticket bytea;
CREATE INDEX home_tokens_pending_hash ON home_tokens (pending_hash) WHERE pending_hash IS NOT NULL;
CREATE INDEX home_tokens_pending_ticket ON home_tokens (pending_ticket) WHERE pending_ticket IS NOT NULL;
