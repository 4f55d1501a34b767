-- Second factors, provider identities, verified addresses and icons of group DMs.

ALTER TABLE users ADD COLUMN mfa_enabled boolean NOT NULL DEFAULT false;
-- The client's IP address when the login began.
ALTER TABLE logins ADD COLUMN address text;

CREATE TABLE second_factors (
    user_id        bigint      NOT NULL PRIMARY KEY,
    secret         bytea       NOT NULL,
    -- The time step of the last accepted code. A code works once (RFC 6238, 5.2).
    last_step      bigint      NOT NULL,
    -- SHA-256 of each unused one.
    recovery_codes bytea[]     NOT NULL,
    -- Counted here, so that more nodes or addresses give no more guesses.
    tries          integer     NOT NULL DEFAULT 0,
    tried_at       timestamptz NOT NULL DEFAULT now()
);

CREATE TABLE identities (
    issuer  text   COLLATE "C" NOT NULL,
    subject text   COLLATE "C" NOT NULL,
    user_id bigint NOT NULL,
    PRIMARY KEY (issuer, subject),
    UNIQUE (user_id, issuer)
);

-- It counts only while it equals users.email, so a change of address needs no write here.
CREATE TABLE verified_emails (
    user_id bigint NOT NULL PRIMARY KEY,
    email   text   NOT NULL
);

-- Single-use secrets that join two steps, such as a mailed link. A new one replaces the holder's former one of that purpose.
CREATE TABLE account_tickets (
    -- A user's id, or a provider's subject that has no account yet.
    holder     text        COLLATE "C" NOT NULL,
    purpose    smallint    NOT NULL,
    -- Null once it is spent. The row stays, because it limits how often tickets are issued.
    hash       bytea       UNIQUE,
    detail     text        NOT NULL,
    issued_at  timestamptz NOT NULL,
    expires_at timestamptz NOT NULL,
    PRIMARY KEY (holder, purpose)
);
CREATE INDEX account_tickets_expiry ON account_tickets (expires_at);

CREATE TRIGGER icon_of_group AFTER UPDATE OF icon ON channels FOR EACH ROW
    WHEN (OLD.icon IS DISTINCT FROM NEW.icon) EXECUTE FUNCTION follow_pictures('icon');
