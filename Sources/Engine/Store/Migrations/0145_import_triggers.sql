-- version 0.7, at the start
-- An import looks at each channel's span once for a statement, instead of once for each message.
DROP TRIGGER span_of_old ON messages;
DROP FUNCTION widen_message_span;

-- It widens by 50 days at a time, so that an import seldom writes.
CREATE FUNCTION widen_message_spans() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
    -- An id counts 4,194,304,000 a second, from a day before the second that is subtracted.
    day_ago float8 := (date_part('epoch', now()) - float8 '1420156800') * float8 '4194304000';
BEGIN
    IF NOT EXISTS (SELECT FROM added WHERE id < day_ago) THEN RETURN NULL; END IF;
    INSERT INTO message_spans AS s
    SELECT channel_id, low >> 54 << 54, high | ((1::bigint << 54) - 1)
    FROM (SELECT channel_id, min(id) AS low, max(id) AS high FROM added WHERE id < day_ago GROUP BY 1) a
    WHERE (SELECT first_id <= low AND high <= last_id FROM message_spans WHERE channel_id = a.channel_id) IS NOT TRUE
    ORDER BY 1
    ON CONFLICT (channel_id) DO UPDATE SET first_id = least(s.first_id, excluded.first_id), last_id = greatest(s.last_id, excluded.last_id);
    RETURN NULL;
END $$;
CREATE TRIGGER span_of_old AFTER INSERT ON messages REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION widen_message_spans();

-- A new message has no earlier files to compare with, and preparing that join for each one is dear.
CREATE OR REPLACE FUNCTION follow_message_files() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    changes refcursor;
    file    record;
    is_here boolean;
BEGIN
    -- In one order, so that of two transactions one waits for the other and not both.
    IF TG_OP = 'INSERT' THEN
        OPEN changes NO SCROLL FOR SELECT name, is_own, filename, true AS is_shown, is_listed FROM files_of_message(NEW.extras) ORDER BY name;
    ELSE
        OPEN changes NO SCROLL FOR
            SELECT name, is_own, o.filename, n.name IS NOT NULL AS is_shown, n.is_listed
            FROM files_of_message(OLD.extras) o FULL JOIN files_of_message(NEW.extras) n USING (name, is_own)
            WHERE o.name IS NULL OR n.name IS NULL ORDER BY name;
    END IF;
    LOOP
        FETCH changes INTO file;
        EXIT WHEN NOT FOUND;
        is_here := true;
        IF file.is_shown AND file.is_own THEN
            is_here := take_up_file(file.name);
        ELSIF file.is_shown THEN
            is_here := forward_file(file.name);
        ELSIF file.is_own THEN
            PERFORM leave_file(file.name, format('attachments/%s/%s/%s', OLD.channel_id, file.name,
                left(encode(sha256(convert_to(file.filename, 'UTF8')), 'hex'), 32)));
        ELSE
            PERFORM release_file(file.name);
        END IF;
        -- Nothing is removed that is shown; a message that was on its way for long must not show what is gone. An embed may: its picture
        -- can be anybody's.
        IF NOT is_here AND file.is_listed THEN
            RAISE integrity_constraint_violation
                USING MESSAGE = format('file %s is gone', file.name), CONSTRAINT = 'files_gone';
        END IF;
    END LOOP;
    CLOSE changes;
    RETURN NULL;
END $$;
