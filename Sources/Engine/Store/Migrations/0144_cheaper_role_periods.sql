-- version 0.7, at the start
-- Deleting or restoring a role runs this for each holder. Starting a query costs far more than a loop over a few periods.
CREATE OR REPLACE FUNCTION note_role_periods() RETURNS trigger
    LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan SET enable_seqscan = off AS $$
DECLARE
    endless CONSTANT bigint := 9223372036854775807;
    former  bigint[] := CASE WHEN TG_OP = 'UPDATE' THEN OLD.roles || OLD.guild_id ELSE '{}' END;
    held    bigint[] := NEW.roles || NEW.guild_id;
    changed bigint;
    newest  bigint;
BEGIN
    FOREACH changed IN ARRAY former || held LOOP
        CONTINUE WHEN (changed = ANY (former)) = (changed = ANY (held));
        SELECT message_id INTO newest FROM mentions WHERE target_id = changed ORDER BY message_id DESC LIMIT 1;
        newest := coalesce(newest, 0);
        IF changed = ANY (NEW.period_roles) THEN
            FOR place IN REVERSE cardinality(NEW.period_roles) .. 1 LOOP
                CONTINUE WHEN NEW.period_roles[place] <> changed OR NEW.period_ends[place] <= newest;
                IF NEW.period_starts[place] < newest THEN
                    NEW.period_ends[place] := newest;
                ELSE
                    NEW.period_roles := NEW.period_roles[:place - 1] || NEW.period_roles[place + 1:];
                    NEW.period_starts := NEW.period_starts[:place - 1] || NEW.period_starts[place + 1:];
                    NEW.period_ends := NEW.period_ends[:place - 1] || NEW.period_ends[place + 1:];
                END IF;
            END LOOP;
            CONTINUE WHEN changed <> ALL (held);
        END IF;
        CONTINUE WHEN newest = 0;
        NEW.period_roles := NEW.period_roles || changed;
        NEW.period_starts := NEW.period_starts || CASE WHEN changed = ANY (held) THEN newest ELSE 0 END;
        NEW.period_ends := NEW.period_ends || CASE WHEN changed = ANY (held) THEN endless ELSE newest END;
    END LOOP;
    -- At least the last 20 periods that have ended are kept.
    IF cardinality(NEW.period_roles) > cardinality(held) + 20 THEN
        SELECT array_agg(id), array_agg(after), array_agg(up_to) INTO NEW.period_roles, NEW.period_starts, NEW.period_ends
        FROM (SELECT * FROM unnest(NEW.period_roles, NEW.period_starts, NEW.period_ends) AS p (id, after, up_to)
            ORDER BY up_to DESC LIMIT cardinality(held) + 20) kept;
    END IF;
    RETURN NEW;
END $$;
