extension Schema {
    static let forumEmoji = named("ForumEmoji", ["emoji_id?": .nullable(.id), "emoji_name?": .nullable(.text)])
    static let forumTag = named(
        "ForumTag", .all(.forumEmoji, ["id?": .id, "name": .string(1, 50), "moderated?": .bool]))
    static let tagSetting: Schema = .choice("match_some", "match_all")
    static let appliedTags: Schema = .list(.id, 0, 5)
    static let postState: Schema = .choice("needs_reply", "waiting", "answered", "duplicate", "closed")
    static let postCounts = named(
        "PostCounts",
        ["needs_reply": .integer, "waiting": .integer, "answered": .integer, "duplicate": .integer, "closed": .integer])
    static let postList = named(
        "PostList",
        .all(
            .threadList,
            ["first_messages": .list(.message), "total_results": .integer, "doing_deep_historical_index?": .bool]))
    static let postTags: Schema = ["tag?": .list(.id, 0, 20), "tag_setting?": .tagSetting]
    static let postQuery: Schema = [
        "name?": .string(0, 100), "tag?": .list(.id, 0, 20), "tag_setting?": .tagSetting, "archived?": .bool,
        "answered?": .bool, "state?": .list(.postState, 0, 5), "following?": .bool,
        "sort_by?": .choice("last_message_time", "creation_time", "archive_time", "relevance"),
        "sort_order?": .choice("desc", "asc"), "min_id?": .id, "max_id?": .id, "before?": .id, "limit?": .range(1, 25),
        "offset?": .range(0, 9975),
    ]
}
