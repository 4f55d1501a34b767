-- The version of the channel's last manual ack. A session that has missed it needs a correction, and not a plain ack.
ALTER TABLE read_states ADD COLUMN rewound_at bigint NOT NULL DEFAULT 0;
