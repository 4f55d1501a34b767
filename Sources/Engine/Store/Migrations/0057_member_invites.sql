-- The code of the invite by which somebody came, sealed as in `invites`. An application keeps it until it is approved.
ALTER TABLE members ADD COLUMN invite text COLLATE "C";
ALTER TABLE join_requests ADD COLUMN invite text COLLATE "C";
