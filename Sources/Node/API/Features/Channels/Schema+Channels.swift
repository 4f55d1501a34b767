import FluxCore

extension Schema {
    static let overwrite = named(
        "Overwrite", ["id": .id, "type": .range(0, 1), "allow": .permissions, "deny": .permissions])
    static let channelOptions = named(
        "ChannelOptions",
        [
            "position?": .integer, "parent_id?": .nullable(.id), "topic?": .nullable(.string(0, 1024)), "nsfw?": .bool,
            "rate_limit_per_user?": .range(0, 21600), "bitrate?": .range(8000, 384_000),
            "user_limit?": .range(0, 10_000),
            "permission_overwrites?": .list(.overwrite, 0, 400),
        ])
    static let newChannel = named(
        "NewChannel", .all(.channelOptions, ["name": .string(1, 100), "type?": .choice(0, 2, 4, 5, 13)]))
    static let channel = named(
        "Channel",
        .all(
            .channelOptions,
            [
                "id": .id, "type": .integer, "guild_id?": .id, "name?": .nullable(.text), "flags": .integer,
                "last_message_id?": .nullable(.id), "last_pin_timestamp?": .nullable(.time), "last_seq?": .integer,
                "epoch?": .integer, "recipients?": .list(.user), "owner_id?": .nullable(.id), "icon?": .imageHash,
                "thread_metadata?": .threadMetadata, "message_count?": .integer, "member_count?": .integer,
                "total_message_sent?": .integer, "member?": .threadMember,
            ]))
    static let eventPage = named(
        "EventPage",
        [
            "events": .list(["t": .text, "d": .object]), "last_seq": .integer, "epoch": .integer, "truncated": .bool,
            "has_more": .bool, "rolled_back_to?": .integer,
        ])
}

extension RouteDescription {
    static let channels: [Self] = [
        Self("GET /guilds/{guild}/channels", "List channels", answer: .list(.channel)),
        Self("POST /guilds/{guild}/channels", "Create a channel", body: .newChannel, answers: [201: .channel]),
        Self(
            "PATCH /guilds/{guild}/channels", "Reorder channels",
            body: .list([
                "id": .id, "position?": .range(0, 1000), "parent_id?": .nullable(.id), "lock_permissions?": .bool,
            ])),
        Self("GET /channels/{channel}", "Get a channel", answer: .channel),
        Self(
            "PATCH /channels/{channel}", "Change a channel, thread or group",
            body: .all(
                .channelOptions,
                [
                    "name?": .nullable(.string(1, 100)), "type?": .choice(0, 5), "archived?": .bool, "locked?": .bool,
                    "invitable?": .bool, "auto_archive_duration?": .archiveMinutes, "icon?": .imageData, "owner?": .id,
                ]), answer: .channel),
        Self("DELETE /channels/{channel}", "Delete or close a channel", answer: .channel),
        Self(
            "PUT /channels/{channel}/permissions/{overwrite}", "Set an overwrite",
            body: ["type": .range(0, 1), "allow?": .permissions, "deny?": .permissions]),
        Self("DELETE /channels/{channel}/permissions/{overwrite}", "Delete an overwrite"),
        Self("POST /channels/{channel}/typing", "Show typing"),
        Self(
            "GET /channels/{channel}/events", "List a channel's events",
            query: ["after_seq": .integer, "epoch?": .integer, "limit?": .range(1, 500)], answer: .eventPage),
        Self(
            "POST /channels/events", "List events of several channels",
            body: ["channels": .list(["id": .id, "after_seq": .integer, "epoch?": .integer], 1, 100)],
            answer: ["channels": .list(.all(["id": .id], .either(.eventPage, ["error": .error])))]),
        Self("GET /users/@me/channels", "List direct conversations", answer: .list(.channel)),
        Self(
            "POST /users/@me/channels", "Open a direct conversation",
            body: .either(["recipient_id": .id], ["recipients": .list(.id, 1, 9)]), answer: .channel),
        Self("PUT /channels/{channel}/recipients/{user}", "Add a recipient"),
        Self("DELETE /channels/{channel}/recipients/{user}", "Remove a recipient"),
        Self(
            "GET /channels/{channel}/receipts", "List read receipts",
            answer: .list(["user_id": .id, "message_id": .id, "seq": .integer, "timestamp": .time])),
        Self(
            "POST /channels/{channel}/messages/{message}/ack", "Mark a channel as read",
            body: ["manual?": .bool, "mention_count?": .range(0, 1_000_000)], answer: ["token": .null]),
        Self(
            "POST /read-states/ack-bulk", "Mark channels as read",
            body: ["read_states": .list(["channel_id": .id, "message_id": .id], 1, 100)]),
    ]
}
