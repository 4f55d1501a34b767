-- version 0.7, at the start
-- Each step of the indexer sets the limit for itself, which the index's own would override.
ALTER INDEX search_entries_terms RESET (gin_pending_list_limit);
