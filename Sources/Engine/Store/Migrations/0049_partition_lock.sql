-- A new partition needs an exclusive lock on messages, and every send queues behind the request for it. A backup holds its own lock
-- for as long as it runs, so give up soon. Partitions are made 50 days ahead, and the job retries every hour.
ALTER FUNCTION extend_message_partitions(bigint) SET lock_timeout = '100ms';
