-- The sounds of soundboards. Their files lie under their ids, kept and removed like the pictures of custom emoji.
CREATE TABLE soundboard_sounds (
    id         bigint NOT NULL PRIMARY KEY,
    guild_id   bigint NOT NULL,
    creator_id bigint,
    name       text   NOT NULL,
    volume     float8 NOT NULL,
    emoji_id   bigint,
    emoji_name text
);
CREATE INDEX soundboard_sounds_guild ON soundboard_sounds (guild_id, id);
CREATE TRIGGER files AFTER INSERT OR DELETE ON soundboard_sounds FOR EACH ROW EXECUTE FUNCTION follow_emojis();

-- USE_SOUNDBOARD and USE_EXTERNAL_SOUNDS were dropped from requests. Whoever may speak gets them, so such requests still pass.
UPDATE roles SET permissions = permissions | (1::bigint << 42) | (1::bigint << 45) WHERE permissions & (1 << 21) <> 0;
