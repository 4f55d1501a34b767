-- version 0.7, at the start
-- The batches that give most jobs no work. Nodes subtract them from the transactions that have ended.
ALTER TABLE lanes ADD COLUMN routine_batches bigint NOT NULL DEFAULT 0;

DROP FUNCTION advance_lane;
-- Returns 1, or 0 if the batch is not the next of its generation. The plan is made while the table has one page, and must still
-- use the index.
CREATE FUNCTION advance_lane(own_node smallint, own_incarnation bigint, own_lane smallint, own_gen bigint, next_batch bigint,
    is_routine boolean DEFAULT false)
RETURNS integer LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
    UPDATE lanes SET batch = next_batch, period = next_batch / 64, routine_batches = routine_batches + is_routine::integer
    WHERE node = own_node AND incarnation = own_incarnation AND lane = own_lane AND period = (next_batch - 1) / 64
        AND gen = own_gen AND batch = next_batch - 1;
    RETURN FOUND::integer;
END $$;

-- It reads in its caller's snapshot, and only each lane's newest period, however many versions an old snapshot keeps.
CREATE FUNCTION count_routine_batches(own_node smallint, own_incarnation bigint) RETURNS bigint
LANGUAGE plpgsql STABLE SET enable_seqscan = off SET enable_sort = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN (
        SELECT coalesce(sum((
            SELECT routine_batches FROM lanes WHERE node = own_node AND incarnation = own_incarnation AND lane = number
            ORDER BY period DESC LIMIT 1)), 0)
        FROM generate_series(0, (
            SELECT lane FROM lanes WHERE node = own_node AND incarnation = own_incarnation ORDER BY lane DESC LIMIT 1)) number);
END $$;
