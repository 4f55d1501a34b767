-- version 0.7, at the start
-- Moderators search these texts in a whole guild, and folding them costs ten times as much as reading them.
-- The expressions equal Folded.name. A user's first line is the name that is shown.
ALTER TABLE users ADD COLUMN folded_names text COLLATE "C" GENERATED ALWAYS AS (
    regexp_replace(fold_case((coalesce(global_name || chr(10), '') || username) COLLATE "C"), '[\u0300-\u036F]', '', 'g')) STORED;
ALTER TABLE members ADD COLUMN folded_nick text COLLATE "C" GENERATED ALWAYS AS (
    regexp_replace(fold_case(nick COLLATE "C"), '[\u0300-\u036F]', '', 'g')) STORED;
ALTER TABLE bans ADD COLUMN folded_reason text COLLATE "C" GENERATED ALWAYS AS (
    regexp_replace(fold_case(reason COLLATE "C"), '[\u0300-\u036F]', '', 'g')) STORED;

-- A text contains another only if it has all of its trigrams. pg_trgm may not be installed, and depends on the locale.
CREATE FUNCTION trigrams(original text) RETURNS text[] LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE COST 1000 AS $$
    SELECT ARRAY(SELECT substr(original, place, 3) FROM generate_series(1, length(original) - 2) place)
$$;
-- Each search reads the whole pending list.
CREATE INDEX users_trigrams ON users USING gin (trigrams(folded_names)) WITH (gin_pending_list_limit = 256);
CREATE INDEX members_trigrams ON members USING gin (trigrams(folded_nick)) WITH (gin_pending_list_limit = 256)
    WHERE folded_nick IS NOT NULL;

-- Searches are planned by the new statistics. Those of a nearly empty table would make other plans scan it while it grows.
DO $$ BEGIN
    IF (SELECT count(*) FROM users) > 1000 THEN ANALYZE users; END IF;
END $$;
