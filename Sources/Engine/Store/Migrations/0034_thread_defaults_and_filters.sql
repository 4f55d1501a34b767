-- A channel has defaults for its new threads, and search has more filters. Constant defaults rewrite no row.

ALTER TABLE channels
    ADD COLUMN thread_idle_minutes     integer NOT NULL DEFAULT 1440,
    ADD COLUMN thread_slowmode_seconds integer NOT NULL DEFAULT 0;

-- Like `forms_version`: unless it equals `version`, the channel's entries lack the tags of these filters, and are renewed.
ALTER TABLE search_cursors ADD COLUMN tags_version bigint NOT NULL DEFAULT 0;
