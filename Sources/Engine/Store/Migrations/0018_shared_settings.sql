-- Settings that are equal on every node. A key without a row has its default.
CREATE TABLE shared_settings (
    key   text NOT NULL PRIMARY KEY,
    value text NOT NULL
);

-- The same settings as each node's own configuration had them at its last start. The next start sees by them what was edited.
CREATE TABLE configured_settings (
    node     smallint NOT NULL PRIMARY KEY,
    keys     text[]   NOT NULL,
    "values" text[]   NOT NULL
);
