-- Search finds word forms and thread titles. The index is renewed in the background, and answers from its old entries meanwhile.

ALTER TABLE search_cursors
    -- Entries up to this message lack word forms; 0 if none does.
    ADD COLUMN outdated_up_to bigint NOT NULL DEFAULT 0,
    -- Equals `version` unless an older node has written since. Then all the channel's entries count as outdated.
    ADD COLUMN forms_version  bigint NOT NULL DEFAULT 0,
    -- A thread's name as it was indexed.
    ADD COLUMN title          text,
    ADD COLUMN title_terms    tsvector;
