extension Schema {
    static let archiveMinutes: Schema = .choice(60, 1440, 4320, 10080)
    static let threadMetadata = named(
        "ThreadMetadata",
        [
            "archived": .bool, "locked": .bool, "auto_archive_duration": .archiveMinutes, "archive_timestamp": .time,
            "create_timestamp": .time, "invitable?": .bool,
        ])
    static let threadMember = named(
        "ThreadMember", ["id": .id, "user_id": .id, "join_timestamp": .time, "flags": .integer, "member?": .member])
    static let threadList = named(
        "ThreadList", ["threads": .list(.channel), "members": .list(.threadMember), "has_more": .bool])
    static let newThread = named(
        "NewThread",
        [
            "name": .string(1, 100), "type?": .choice(10, 11, 12), "auto_archive_duration?": .archiveMinutes,
            "rate_limit_per_user?": .range(0, 21600), "invitable?": .bool,
        ])
}
