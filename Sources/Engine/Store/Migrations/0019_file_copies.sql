-- Where each node keeps files. Nodes with one bucket have the same files; all others copy them from each other.
CREATE TABLE file_stores (
    node       smallint   NOT NULL PRIMARY KEY,
    -- A directory's path, or a bucket's address.
    place      text       NOT NULL,
    is_bucket  boolean    NOT NULL,
    -- The nodes that have been told of all files that were here before them.
    offered_to smallint[] NOT NULL DEFAULT '{}'
);

-- For each node, the members whose files may differ from its own.
CREATE VIEW file_peers AS
    SELECT own.node, other.node AS peer, other.node = ANY (own.offered_to) AS is_offered,
        n.state <> 'left' AND n.heartbeat_at > now() - interval '10 seconds' AS is_living
    FROM file_stores own JOIN file_stores other ON other.node <> own.node AND NOT (own.is_bucket AND own.place = other.place)
        JOIN nodes n ON n.id = other.node AND n.state <> 'removed';

-- Files that the source has and the target may lack.
CREATE TABLE file_copies (
    target smallint    NOT NULL,
    source smallint    NOT NULL,
    key    text        COLLATE "C" NOT NULL,
    due    timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (target, source, key)
);
CREATE INDEX file_copies_due ON file_copies (target, due);
CREATE INDEX files_being_removed ON files (key) WHERE removal > 0;

-- No version has ever written to it: a message's files stand in the message.
DROP TABLE attachments;
