-- version 0.7, at the start
-- Triggers ask this for each changed member. An SQL function is planned again in every statement, and PL/pgSQL keeps its plan.
CREATE OR REPLACE FUNCTION has_publication(guild bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN EXISTS (SELECT FROM publications WHERE guild_id = guild);
END $$;
