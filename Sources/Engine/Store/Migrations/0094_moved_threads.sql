-- oldest reader: 11
-- A thread that was moved into a forum has no first message with its own id. Its public page shows its title all the same.
ALTER TABLE posts ADD COLUMN was_thread boolean NOT NULL DEFAULT false;
