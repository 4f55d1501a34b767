import FluxCore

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
        "ThreadList", ["threads": .list(.channel), "members": .list(.threadMember), "has_more?": .bool])
    static let newThread = named(
        "NewThread",
        [
            "name": .string(1, 100), "type?": .choice(10, 11, 12), "auto_archive_duration?": .archiveMinutes,
            "rate_limit_per_user?": .range(0, 21600), "invitable?": .bool,
        ])
}

extension RouteDescription {
    static let threads: [Self] = [
        Self("POST /channels/{channel}/threads", "Start a thread", body: .newThread, answers: [201: .channel]),
        Self(
            "POST /channels/{channel}/messages/{message}/threads", "Start a thread from a message", body: .newThread,
            answers: [201: .channel]),
        Self("GET /guilds/{guild}/threads/active", "List active threads", answer: .threadList),
        Self(
            "GET /channels/{channel}/threads/archived/public", "List archived public threads",
            query: ["before?": .time, "limit?": .range(1, 100)], answer: .threadList),
        Self(
            "GET /channels/{channel}/threads/archived/private", "List archived private threads",
            query: ["before?": .time, "limit?": .range(1, 100)], answer: .threadList),
        Self(
            "GET /channels/{channel}/users/@me/threads/archived/private", "List own archived private threads",
            query: ["before?": .id, "limit?": .range(1, 100)], answer: .threadList),
        Self(
            "GET /channels/{channel}/thread-members", "List thread members",
            query: ["with_member?": .bool, "after?": .id, "limit?": .range(1, 100)], answer: .list(.threadMember)),
        Self(
            "GET /channels/{channel}/thread-members/{user}", "Get a thread member", path: ["user": .idOrMe],
            query: ["with_member?": .bool], answer: .threadMember),
        Self("PUT /channels/{channel}/thread-members/{user}", "Add a thread member", path: ["user": .idOrMe]),
        Self("POST /channels/{channel}/thread-members/{user}", "Add a thread member by POST", path: ["user": .idOrMe]),
        Self("DELETE /channels/{channel}/thread-members/{user}", "Remove a thread member", path: ["user": .idOrMe]),
    ]
}
