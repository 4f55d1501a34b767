-- version 0.7, at the start
-- Pairs of characters also find a text of two, and select longer ones as well as trigrams do.
DROP INDEX users_trigrams, members_trigrams;
DROP FUNCTION trigrams;
CREATE FUNCTION bigrams(original text) RETURNS text[] LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE COST 1000 AS $$
    SELECT ARRAY(SELECT substr(original, place, 2) FROM generate_series(1, length(original) - 1) place)
$$;
-- Each search reads the whole pending list.
CREATE INDEX users_bigrams ON users USING gin (bigrams(folded_names)) WITH (gin_pending_list_limit = 256);
CREATE INDEX members_bigrams ON members USING gin (bigrams(folded_nick)) WITH (gin_pending_list_limit = 256)
    WHERE folded_nick IS NOT NULL;

-- A page of a large guild's members is read in its order, instead of sorting them all.
CREATE INDEX members_joined ON members (guild_id, joined_at, user_id);
CREATE INDEX members_nicks ON members (guild_id, folded_nick) WHERE folded_nick IS NOT NULL;
CREATE INDEX users_names ON users (folded_names);

-- The new index has no statistics yet. Those of a nearly empty table would make other plans scan it while it grows.
DO $$ BEGIN
    IF (SELECT count(*) FROM users) > 1000 THEN ANALYZE users; END IF;
END $$;
