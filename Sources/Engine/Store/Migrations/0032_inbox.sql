-- Bookmarks, and the mentions that a person has removed from their inbox. Both hold only ids and times, never a message's text.

CREATE TABLE saved_messages (
    user_id    bigint NOT NULL,
    message_id bigint NOT NULL,
    -- UTF-8 JSON, as the API shows it.
    save_data  bytea  NOT NULL,
    PRIMARY KEY (user_id, message_id)
);

CREATE TABLE dismissed_mentions (
    user_id      bigint NOT NULL,
    message_id   bigint NOT NULL,
    -- ISO 8601.
    dismissed_at text   NOT NULL,
    PRIMARY KEY (user_id, message_id)
);
