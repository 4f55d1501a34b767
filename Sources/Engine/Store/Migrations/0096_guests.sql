-- oldest reader: 11
-- Members with the flag of a guest. A node that gains a slot loads their guilds, which then remove those who have gone offline.
CREATE INDEX members_guests ON members (guild_id) WHERE flags & 1073741824 <> 0;
