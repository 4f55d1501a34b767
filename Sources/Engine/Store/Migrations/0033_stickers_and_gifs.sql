-- Stickers. Their pictures are files under their ids, kept and removed like those of custom emoji.
CREATE TABLE stickers (
    id          bigint   NOT NULL PRIMARY KEY,
    guild_id    bigint   NOT NULL,
    creator_id  bigint,
    format      smallint NOT NULL,
    name        text     NOT NULL,
    tags        text     NOT NULL,
    description text
);
CREATE INDEX stickers_guild ON stickers (guild_id, id);
CREATE TRIGGER pictures AFTER INSERT OR DELETE ON stickers FOR EACH ROW EXECUTE FUNCTION follow_emojis();

-- The GIFs that a picker offers: none that is marked as a spoiler.
CREATE INDEX uploads_gifs ON uploads (channel_id, message_id)
    WHERE lower(right(filename, 4)) = '.gif' AND left(filename, 8) <> 'SPOILER_';
