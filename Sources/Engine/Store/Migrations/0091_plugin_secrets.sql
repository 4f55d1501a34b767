-- oldest reader: 11
-- The values of plugins' secret settings. `guild_plugins.settings` holds only `true` for them.
CREATE TABLE plugin_secrets (
    guild_id  bigint NOT NULL,
    plugin_id text   COLLATE "C" NOT NULL,
    key       text   COLLATE "C" NOT NULL,
    secret    text   NOT NULL,
    PRIMARY KEY (guild_id, plugin_id, key),
    FOREIGN KEY (guild_id, plugin_id) REFERENCES guild_plugins ON DELETE CASCADE
);

-- The secret part of the address at which a plugin takes incoming requests.
CREATE TABLE plugin_addresses (
    guild_id  bigint NOT NULL,
    plugin_id text   COLLATE "C" NOT NULL,
    token     text   NOT NULL,
    PRIMARY KEY (guild_id, plugin_id),
    FOREIGN KEY (guild_id, plugin_id) REFERENCES guild_plugins ON DELETE CASCADE
);
