-- Earlier versions let everybody who may speak do so without push to talk. USE_VAD for @everyone keeps that so.
UPDATE roles SET permissions = permissions | (1 << 25) WHERE id = guild_id AND permissions & (1 << 25) = 0;
