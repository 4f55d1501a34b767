-- The words with which an application describes itself.
ALTER TABLE applications ADD COLUMN tags text[] NOT NULL DEFAULT '{}';
