-- Application commands and interactions. JSON is kept as UTF-8 in bytea: no query looks into it.

-- The private half of verify_key. Null until a newer node shows an older node's application to its owner.
ALTER TABLE applications ADD COLUMN signing_key bytea;

-- A guild's commands and rules go when the bot leaves that guild.
CREATE TABLE application_commands (
    id             bigint NOT NULL PRIMARY KEY,
    application_id bigint NOT NULL REFERENCES applications ON DELETE CASCADE,
    -- Null for a global command.
    guild_id       bigint,
    version        bigint NOT NULL,
    definition     bytea  NOT NULL,
    FOREIGN KEY (guild_id, application_id) REFERENCES members (guild_id, user_id) ON DELETE CASCADE
);
CREATE INDEX application_commands_scope ON application_commands (application_id, guild_id);

CREATE TABLE command_permissions (
    guild_id       bigint NOT NULL,
    application_id bigint NOT NULL,
    -- Null for the rules about all commands of the application.
    command_id     bigint REFERENCES application_commands ON DELETE CASCADE,
    id             bigint NOT NULL,
    rules          bytea  NOT NULL,
    PRIMARY KEY (guild_id, application_id, id),
    FOREIGN KEY (guild_id, application_id) REFERENCES members (guild_id, user_id) ON DELETE CASCADE
);
CREATE INDEX command_permissions_command ON command_permissions (command_id);

-- Kept for an hour, so that any node can take the bot's answers. Interaction.swift explains the columns.
CREATE TABLE interactions (
    id             bigint      NOT NULL PRIMARY KEY,
    kind           smallint    NOT NULL,
    application_id bigint      NOT NULL,
    user_id        bigint      NOT NULL,
    channel_id     bigint      NOT NULL,
    guild_id       bigint,
    nonce          text,
    command_id     bigint,
    source_id      bigint,
    focused_type   smallint,
    is_private     boolean     NOT NULL,
    metadata       bytea       NOT NULL,
    token_hash     bytea       NOT NULL UNIQUE,
    -- 0 waiting, 1 answering, 2 answered, 3 failed.
    state          smallint    NOT NULL DEFAULT 0,
    original_id    bigint,
    -- The original is a deferred answer, which the first follow-up fills.
    is_loading     boolean     NOT NULL DEFAULT false,
    modal          bytea,
    created_at     timestamptz NOT NULL DEFAULT now(),
    UNIQUE (user_id, nonce)
);
CREATE INDEX interactions_open ON interactions (created_at) WHERE state < 2;
CREATE INDEX interactions_age ON interactions (created_at);

-- Kept for a day. Their files go at the same age, as uploads that no stored message took up.
CREATE TABLE ephemeral_messages (
    id             bigint      NOT NULL PRIMARY KEY,
    application_id bigint      NOT NULL,
    user_id        bigint      NOT NULL,
    channel_id     bigint      NOT NULL,
    content        bytea       NOT NULL,
    created_at     timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX ephemeral_messages_age ON ephemeral_messages (created_at);
