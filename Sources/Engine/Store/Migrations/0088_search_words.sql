-- An entry of the search index holds its words and tags for its time. Stems move to a vocabulary. Entries are renewed in the background.

-- Equals `incarnation` if the node searches through the vocabulary. While a running node does not, entries keep their stems.
ALTER TABLE nodes ADD COLUMN vocabulary_incarnation bigint NOT NULL DEFAULT 0;

-- Entries up to this message have the earlier form; 0 if none has.
ALTER TABLE search_cursors ADD COLUMN renew_up_to bigint NOT NULL DEFAULT 0;
UPDATE search_cursors SET renew_up_to = greatest(message_id, 1);
CREATE INDEX search_cursors_renewal ON search_cursors (renew_up_to) WHERE renew_up_to > 0;
-- Without it, a cursor moves without a new row in each of its indexes.
DROP INDEX search_cursors_threads;

-- Whoever stores stems says so in `forms_version`. An older node renews the entries of a cursor that does not.
CREATE FUNCTION renew_search_entries() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.renew_up_to := greatest(NEW.message_id, 1);
    RETURN NEW;
END $$;
CREATE TRIGGER renewal BEFORE INSERT OR UPDATE ON search_cursors FOR EACH ROW
    WHEN (NEW.forms_version = NEW.version) EXECUTE FUNCTION renew_search_entries();

-- Every search reads the whole pending list, several times. At half of this, merging it would write more WAL than the stems did.
ALTER INDEX search_entries_terms SET (gin_pending_list_limit = 256);

CREATE TABLE search_words (
    -- An entry that has the word, or a thread that has it in its title. The word is looked for again only when that one goes.
    message_id bigint   NOT NULL,
    -- In minutes since 1970.
    added      integer  NOT NULL DEFAULT extract(epoch FROM now()) / 60,
    word       text     COLLATE "C" NOT NULL PRIMARY KEY,
    -- Those in any language that differ from the word.
    stems      tsvector NOT NULL
);
CREATE INDEX search_words_stems ON search_words USING gin (stems) WITH (fastupdate = off);
-- For the last parts of compounds in Latin letters.
CREATE INDEX search_words_ends ON search_words (reverse(word)) WHERE length(word) >= 7 AND word < '{';

-- A thread's title, with the entry of the message that started the thread, and with that of its first message.
CREATE TABLE search_titles (
    thread_id  bigint   NOT NULL,
    channel_id bigint   NOT NULL,
    message_id bigint   NOT NULL,
    terms      tsvector NOT NULL,
    PRIMARY KEY (thread_id, channel_id)
);

-- Makes the rows of those ids that are threads, or were.
CREATE FUNCTION index_titles(ids bigint[]) RETURNS void LANGUAGE plpgsql SET enable_seqscan = off SET jit = off AS $$
BEGIN
    WITH asked AS (SELECT DISTINCT unnest(ids) AS id), wanted AS MATERIALIZED (
        SELECT a.id AS thread_id, e.channel_id, e.message_id, e.terms || s.title_terms AS terms
        FROM asked a,
            LATERAL (SELECT title_terms FROM search_cursors WHERE channel_id = a.id OFFSET 0) s,
            LATERAL (
                SELECT * FROM search_entries WHERE channel_id = (SELECT parent_id FROM channels WHERE id = a.id) AND message_id = a.id
                UNION ALL (SELECT * FROM search_entries WHERE channel_id = a.id ORDER BY message_id LIMIT 1)) e
        WHERE s.title_terms IS NOT NULL
    ), gone AS (
        DELETE FROM search_titles
        WHERE thread_id = ANY (ids) AND (thread_id, channel_id) NOT IN (SELECT thread_id, channel_id FROM wanted)
    )
    INSERT INTO search_titles SELECT * FROM wanted w WHERE (
        SELECT t.message_id = w.message_id AND t.terms = w.terms FROM search_titles t
        WHERE t.thread_id = w.thread_id AND t.channel_id = w.channel_id) IS NOT TRUE
    ON CONFLICT (thread_id, channel_id) DO UPDATE SET message_id = excluded.message_id, terms = excluded.terms;
END $$;
SELECT index_titles(array_agg(channel_id)) FROM search_cursors WHERE title_terms IS NOT NULL GROUP BY channel_id % 251;
CREATE INDEX search_titles_terms ON search_titles USING gin (terms) WITH (gin_pending_list_limit = 64);

-- What entries and titles have lost, until the vocabulary and `search_titles` have followed. Triggers fill it, so it also sees purges,
-- imports and older nodes. Rows are only added and removed, so no writer waits for another.
CREATE TABLE search_removed (
    id         bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    channel_id bigint NOT NULL,
    message_id bigint NOT NULL,
    words      text[] COLLATE "C" NOT NULL
);

CREATE FUNCTION note_removed_words() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    message bigint;
    lost    tsvector;
    words   text[];
BEGIN
    IF TG_TABLE_NAME = 'search_entries' THEN
        message := OLD.message_id;
        lost := ts_delete(OLD.terms, tsvector_to_array(coalesce(NEW.terms, '')));
    ELSE
        message := OLD.channel_id;
        lost := ts_delete(OLD.title_terms, tsvector_to_array(coalesce(NEW.title_terms, '')));
    END IF;
    -- Tags and stems begin with a sign, and words with digits are not in the vocabulary.
    words := ARRAY(SELECT term FROM unnest(tsvector_to_array(lost)) term WHERE ascii(term) > 64 AND ascii(term) <> 126);
    IF words <> '{}' OR TG_OP = 'DELETE' THEN
        INSERT INTO search_removed (channel_id, message_id, words) VALUES (OLD.channel_id, message, words);
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER words AFTER UPDATE OR DELETE ON search_entries FOR EACH ROW EXECUTE FUNCTION note_removed_words();
CREATE TRIGGER words_of_deleted AFTER DELETE ON search_cursors FOR EACH ROW
    WHEN (OLD.title_terms IS NOT NULL) EXECUTE FUNCTION note_removed_words();
CREATE TRIGGER words_of_renamed AFTER UPDATE ON search_cursors FOR EACH ROW
    WHEN (OLD.title_terms <> NEW.title_terms) EXECUTE FUNCTION note_removed_words();

CREATE FUNCTION empty_search_words() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM search_words;
    DELETE FROM search_titles;
    RETURN NULL;
END $$;
CREATE TRIGGER words_of_all AFTER TRUNCATE ON search_entries FOR EACH STATEMENT EXECUTE FUNCTION empty_search_words();
