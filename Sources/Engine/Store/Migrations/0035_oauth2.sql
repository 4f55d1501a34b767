-- OAuth2. No actor keeps these rows in memory. Secrets, codes and tokens are stored as their SHA-256.

ALTER TABLE applications
    ADD COLUMN secret_hash   bytea,
    ADD COLUMN redirect_uris text[]  NOT NULL DEFAULT '{}',
    ADD COLUMN public_client boolean NOT NULL DEFAULT false;

-- The application that a person made the webhook for.
ALTER TABLE webhooks ADD COLUMN application_id bigint;

-- All that a person has allowed an application. The tokens of client credentials have a grant too, under the application's own id.
CREATE TABLE oauth_grants (
    user_id        bigint      NOT NULL,
    application_id bigint      NOT NULL REFERENCES applications ON DELETE CASCADE,
    scopes         text[]      NOT NULL,
    created_at     timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (user_id, application_id)
);
CREATE INDEX oauth_grants_application ON oauth_grants (application_id);

-- A used code stays until it expires, so that a second use is recognised.
CREATE TABLE oauth_codes (
    hash           bytea       NOT NULL PRIMARY KEY,
    user_id        bigint      NOT NULL,
    application_id bigint      NOT NULL,
    scopes         text[]      NOT NULL,
    redirect_uri   text        NOT NULL,
    -- Whether the request named it, or got the application's first.
    names_redirect boolean     NOT NULL,
    challenge      text,
    guild_id       bigint,
    webhook_id     bigint,
    is_used        boolean     NOT NULL DEFAULT false,
    expires_at     timestamptz NOT NULL,
    FOREIGN KEY (user_id, application_id) REFERENCES oauth_grants ON DELETE CASCADE
);
CREATE INDEX oauth_codes_grant ON oauth_codes (user_id, application_id);
CREATE INDEX oauth_codes_expiry ON oauth_codes (expires_at);

-- The current tokens of one sign-in; a refresh replaces both. All its refresh tokens begin with one random family key, so a spent one
-- is recognised without a row of its own.
CREATE TABLE oauth_tokens (
    access_hash       bytea       NOT NULL PRIMARY KEY,
    user_id           bigint      NOT NULL,
    application_id    bigint      NOT NULL,
    access_scopes     text[]      NOT NULL,
    access_expires_at timestamptz NOT NULL,
    -- The next five are null for client credentials.
    family_hash       bytea       UNIQUE,
    refresh_hash      bytea,
    refresh_scopes    text[],
    -- Whether the client showed its secret for the code, and so has to for a refresh.
    needs_secret      boolean,
    code_hash         bytea,
    expires_at        timestamptz NOT NULL,
    FOREIGN KEY (user_id, application_id) REFERENCES oauth_grants ON DELETE CASCADE
);
CREATE INDEX oauth_tokens_grant ON oauth_tokens (user_id, application_id);
CREATE INDEX oauth_tokens_expiry ON oauth_tokens (expires_at);

CREATE FUNCTION forget_oauth_grants() RETURNS trigger
    LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM oauth_grants WHERE user_id = OLD.id;
    RETURN NULL;
END $$;
CREATE TRIGGER oauth_grants_of_deleted AFTER UPDATE OF username ON users FOR EACH ROW
    WHEN (is_deleted_person(NEW.is_bot, NEW.username)) EXECUTE FUNCTION forget_oauth_grants();
