-- version 0.7, at the start
-- Heartbeats would have these tables analysed every minute, and each analysis is a commit that wakes every job.
ALTER TABLE nodes SET (autovacuum_analyze_threshold = 1000000);
ALTER TABLE commit_counts SET (autovacuum_analyze_threshold = 1000000);
