-- Passkeys, and registrations that wait for approval.

-- Whoever has a passkey also has a row in second_factors, for the recovery codes. So older nodes ask for a second factor too.
-- Without an authenticator app that row's last_step is the largest bigint, which refuses every TOTP code.
CREATE TABLE passkeys (
    id              bigint      NOT NULL PRIMARY KEY,
    user_id         bigint      NOT NULL,
    credential_id   bytea       NOT NULL UNIQUE,
    -- A SubjectPublicKeyInfo.
    public_key      bytea       NOT NULL,
    sign_count      bigint      NOT NULL,
    transports      text[]      NOT NULL,
    name            text        NOT NULL,
    -- Whether it logs in by itself. Otherwise it is only a second factor.
    is_passwordless boolean     NOT NULL,
    created_at      timestamptz NOT NULL DEFAULT now(),
    last_used_at    timestamptz
);
CREATE INDEX passkeys_user ON passkeys (user_id);

-- A trigger, so that a deletion or an administrator's reset removes them on older nodes too.
CREATE FUNCTION forget_passkeys() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM passkeys WHERE user_id = NEW.id;
    RETURN NULL;
END $$;

CREATE TRIGGER passkeys_of_unprotected AFTER UPDATE OF mfa_enabled ON users FOR EACH ROW
    WHEN (NOT NEW.mfa_enabled) EXECUTE FUNCTION forget_passkeys();

-- An applicant has no row in users, so nothing that leads into an account can find them.
CREATE TABLE registrations (
    id            bigint      NOT NULL PRIMARY KEY,
    username      text        COLLATE "C" NOT NULL UNIQUE,
    global_name   text,
    email         text,
    -- Either a password, or an identity at the OpenID provider.
    password_hash text,
    issuer        text        COLLATE "C",
    subject       text        COLLATE "C",
    reason        text        NOT NULL,
    invite        text,
    address       text        NOT NULL,
    -- The part of the address that limits count by.
    network       bytea       NOT NULL,
    is_rejected   boolean     NOT NULL DEFAULT false,
    created_at    timestamptz NOT NULL DEFAULT now(),
    expires_at    timestamptz NOT NULL,
    CONSTRAINT registrations_identity_key UNIQUE (issuer, subject)
);
CREATE UNIQUE INDEX registrations_email_key ON registrations (lower(email));

-- An older node does not know the mode, and a newer one follows it up to a second late. So Postgres refuses every transaction
-- that makes a user together with a way to log in, unless it is marked as approved. Bots and imported authors have no such way.
CREATE FUNCTION refuse_unapproved_account() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (SELECT FROM shared_settings WHERE key = 'auth.registration' AND value = 'approval')
        AND EXISTS (SELECT FROM users WHERE id = NEW.user_id AND xmin = pg_current_xact_id()::xid)
    THEN
        RAISE integrity_constraint_violation USING MESSAGE = 'new accounts need approval', CONSTRAINT = 'approval_required';
    END IF;
    RETURN NEW;
END $$;

CREATE TRIGGER approved BEFORE INSERT ON passwords FOR EACH ROW
    WHEN (current_setting('flux.approved', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION refuse_unapproved_account();
CREATE TRIGGER approved BEFORE INSERT ON identities FOR EACH ROW
    WHEN (current_setting('flux.approved', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION refuse_unapproved_account();
