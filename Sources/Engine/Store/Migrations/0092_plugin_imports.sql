-- oldest reader: 11
-- Members' numbers that a manager has imported, oldest first. They wait here until the running plugin is between two handlers.
ALTER TABLE guild_plugins ADD COLUMN imports json[] NOT NULL DEFAULT '{}';
