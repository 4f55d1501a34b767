-- Sealed secrets, and the record of the last backup. The nodes seal the columns, because Postgres must not see the key.

CREATE TABLE sealing (
    is_only       boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (is_only),
    -- The data key, sealed under a master key that only the nodes have.
    data_key      bytea   NOT NULL,
    -- Whether the master key comes from secrets.key, and not from identity.json.
    is_configured boolean NOT NULL,
    -- False while older nodes need the secrets unsealed.
    is_on         boolean NOT NULL DEFAULT false
);

-- Equals `incarnation` if the node's last run could read sealed secrets.
ALTER TABLE nodes ADD COLUMN sealing_incarnation bigint NOT NULL DEFAULT 0;

CREATE TABLE last_backup (
    is_only          boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (is_only),
    begun_at         timestamptz NOT NULL,
    -- The node's name and the directory.
    place            text        NOT NULL,
    missing_files    integer     NOT NULL,
    -- That node's backup.interval.
    interval_seconds bigint      NOT NULL
);
