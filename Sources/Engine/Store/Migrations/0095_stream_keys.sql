-- oldest reader: 11
-- The keys with which encoders stream into calls. A login has one, which works only while that login lasts.
CREATE TABLE stream_keys (
    login_id   bigint NOT NULL PRIMARY KEY,
    user_id    bigint NOT NULL,
    digest     bytea  NOT NULL UNIQUE,
    -- Sealed, so that its owner can see it again.
    token      text   NOT NULL,
    -- The call for which it was last shown, and that call's guild.
    channel_id bigint NOT NULL,
    guild_id   bigint
);
CREATE INDEX stream_keys_user ON stream_keys (user_id);

CREATE FUNCTION forget_stream_keys() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM stream_keys WHERE user_id = OLD.user_id AND guild_id = OLD.guild_id;
    RETURN NULL;
END
$$;
CREATE TRIGGER stream_keys_of_removed AFTER DELETE ON members FOR EACH ROW EXECUTE FUNCTION forget_stream_keys();
CREATE TRIGGER stream_keys_of_timed_out AFTER UPDATE OF timed_out_until ON members FOR EACH ROW
    WHEN (NEW.timed_out_until IS DISTINCT FROM OLD.timed_out_until AND NEW.timed_out_until > now())
    EXECUTE FUNCTION forget_stream_keys();

CREATE FUNCTION forget_stream_key() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM stream_keys WHERE login_id = OLD.id;
    RETURN NULL;
END
$$;
CREATE TRIGGER stream_key_of_ended AFTER UPDATE OF ended_at ON logins FOR EACH ROW WHEN (NEW.ended_at IS NOT NULL)
    EXECUTE FUNCTION forget_stream_key();
