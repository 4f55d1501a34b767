-- Screening, onboarding and the welcome screen. A guild without a row has none of them.
CREATE TABLE new_member_settings (
    guild_id bigint NOT NULL PRIMARY KEY REFERENCES guilds ON DELETE CASCADE,
    -- The settings as the API shows them.
    body     json   NOT NULL
);

-- An older node would let everybody in. From the first screening on it therefore refuses to start, and says why.
CREATE FUNCTION require_screening_readers() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE schema_migrations SET oldest_reader = number WHERE name = 'new_members' AND oldest_reader < number;
    RETURN NULL;
END $$;
CREATE TRIGGER first_screening AFTER INSERT OR UPDATE ON new_member_settings FOR EACH ROW
    WHEN (NEW.body -> 'member_verification' ->> 'enabled' = 'true') EXECUTE FUNCTION require_screening_readers();

CREATE TABLE onboarding_responses (
    guild_id   bigint   NOT NULL,
    user_id    bigint   NOT NULL,
    option_ids bigint[] NOT NULL,
    PRIMARY KEY (guild_id, user_id),
    FOREIGN KEY (guild_id, user_id) REFERENCES members ON DELETE CASCADE
);

CREATE TABLE join_requests (
    id               bigint NOT NULL PRIMARY KEY,
    guild_id         bigint NOT NULL REFERENCES guilds ON DELETE CASCADE,
    user_id          bigint NOT NULL,
    reviewer_id      bigint,
    reviewed_at      timestamptz,
    status           text   NOT NULL,
    rejection_reason text,
    -- The form's fields as they were, each with its response.
    responses        json   NOT NULL,
    UNIQUE (user_id, guild_id)
);
CREATE INDEX join_requests_queue ON join_requests (guild_id, status, id);

-- A trigger, so that it holds for an account that an older node deletes too.
CREATE FUNCTION forget_join_requests() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM join_requests WHERE user_id = NEW.id;
    RETURN NULL;
END $$;

CREATE TRIGGER join_requests_of_deleted AFTER UPDATE OF username ON users FOR EACH ROW
    WHEN (is_deleted_person(NEW.is_bot, NEW.username)) EXECUTE FUNCTION forget_join_requests();
