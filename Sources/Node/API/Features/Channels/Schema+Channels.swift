extension Schema {
    static let overwrite = named(
        "Overwrite", ["id": .id, "type": .range(0, 1), "allow": .permissions, "deny": .permissions])
    static let channelOptions = named(
        "ChannelOptions",
        [
            "position?": .integer, "parent_id?": .nullable(.id), "topic?": .nullable(.string(0, 4096)), "nsfw?": .bool,
            "rate_limit_per_user?": .range(0, 21600), "bitrate?": .range(8000, 384_000),
            "user_limit?": .range(0, 10_000), "default_auto_archive_duration?": .archiveMinutes,
            "default_thread_rate_limit_per_user?": .range(0, 21600),
            "permission_overwrites?": .list(.overwrite, 0, 1000), "available_tags?": .list(.forumTag, 0, 20),
            "default_reaction_emoji?": .nullable(.forumEmoji), "default_sort_order?": .nullable(.choice(0, 1)),
            "default_forum_layout?": .choice(0, 1, 2), "default_tag_setting?": .tagSetting, "flags?": .integer,
        ])
    static let newChannel = named(
        "NewChannel",
        .all(
            .channelOptions,
            ["name": .string(1, 100), "type?": .choice(0, 2, 4, 5, 13, 15, 16), "limit_access_to?": .id]))
    static let channel = named(
        "Channel",
        .all(
            .channelOptions,
            [
                "id": .id, "type": .integer, "guild_id?": .id, "name?": .nullable(.text), "flags": .integer,
                "last_message_id?": .nullable(.id), "last_pin_timestamp?": .nullable(.time), "last_seq?": .integer,
                "epoch?": .integer, "recipients?": .list(.user), "owner_id?": .nullable(.id), "icon?": .imageHash,
                "publication?": .nullable([
                    "published_at": .time, "include_past": .bool, "invite_code": .nullable(.text),
                ]),
                "retention?": .retention,
                "thread_metadata?": .threadMetadata, "message_count?": .integer, "member_count?": .integer,
                "total_message_sent?": .integer, "member?": .threadMember, "applied_tags?": .appliedTags,
                "answer_id?": .nullable(.id), "duplicate_of?": .nullable(.id), "closed?": .bool, "state?": .postState,
                "is_message_request?": .bool, "is_message_request_timestamp?": .nullable(.time),
            ]))
    static let eventPage = named(
        "EventPage",
        [
            "events": .list(["t": .text, "d": .object]), "last_seq": .integer, "epoch": .integer, "truncated": .bool,
            "has_more": .bool, "rolled_back_to?": .integer, "messages?": .list(.message),
        ])
}
