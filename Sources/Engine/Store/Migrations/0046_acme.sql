-- The client port's certificate from an ACME server, and the state of its renewal. All nodes share it.
CREATE TABLE acme_certificates (
    domain        text        NOT NULL,
    directory     text        NOT NULL,
    account_key   text        NOT NULL,
    chain         text,
    private_key   text,
    expires_at    timestamptz,
    -- Grows with each order, so that only one of the nodes that read a row can claim it.
    attempt       bigint      NOT NULL DEFAULT 0,
    claimed_until timestamptz,
    -- The key authorization of the pending http-01 challenge. It is public.
    challenge     text,
    failures      bigint      NOT NULL DEFAULT 0,
    error         text,
    retry_at      timestamptz,
    PRIMARY KEY (domain, directory)
);
