extension Schema {
    static let importedAuthor = named(
        "ImportedAuthor", ["user": .user, "name": .text, "roles": .list(.id), "message_count": .integer])

    static let movedGuild: Schema = ["id": .id, "name": .text, "icon": .imageHash]

    static let importState = named(
        "ImportState",
        [
            "closed_channel_ids": .list(.id), "blank_role_ids": .list(.id), "bridged_channel_ids": .list(.id),
            "has_claimed": .bool, "has_unclaimed": .bool, "client_id": .nullable(.id), "sign_in_url": .nullable(.text),
            "redirect_uri": .text,
        ])

    static let movePreview: Schema = [
        "bot": ["id": .id, "username": .text], "invite_url": .text, "guilds": .list(["id": .id, "name": .text]),
        "guild": .nullable(["id": .id, "name": .text, "exists": .bool, "counts": .map(.integer)]),
        "problems": .list(.text),
    ]

    static let move = named(
        "Move",
        [
            "guild_id": .id, "name": .text, "state": .choice("running", "done", "failed"),
            "step": .choice("structure", "members", "messages", "finishing"), "messages": .integer, "share": .number,
            "seconds_left": .nullable(.integer),
            "problems": .list(["text": .text, "count": .integer, "final?": .bool]),
            "error": .nullable(.text), "check": .nullable(.moveCheck), "checking": .bool,
        ])

    private static let moveCount = named("MoveCount", ["read": .integer, "stored": .integer])

    private static let moveCounts = named(
        "MoveCounts",
        [
            "messages": .moveCount, "files": .moveCount, "pins": .moveCount, "channels": .moveCount,
            "threads": .moveCount, "overwrites": .moveCount,
        ])

    private static let moveCheck = named(
        "MoveCheck",
        [
            "state": .choice("complete", "incomplete"), "counts": .moveCounts,
            "differences": .list(["id": .id, "name": .text, "unread": .bool, "counts": .moveCounts]),
            "more_differences": .integer, "missing_pictures?": .integer, "may_miss_channels": .bool,
        ])

    static let bridge = named(
        "Bridge",
        [
            "enabled": .bool, "error": .nullable(.text),
            "channels": .list([
                "id": .id, "error": .nullable(.text), "interrupted": .bool, "lag_seconds": .integer,
                "skipped_at": .nullable(.time),
            ]),
            "available_channel_ids": .list(.id),
        ])
}
