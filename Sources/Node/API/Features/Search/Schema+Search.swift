extension Schema {
    static let searchQuery: Schema = [
        "content?": .text, "author_id?": .list(.id), "channel_id?": .list(.id), "mentions?": .list(.id),
        "has?": .list(.matching("^-?(link|embed|file|image|video|sound|poll|snapshot|sticker)$")),
        "author_type?": .list(.matching("^-?(user|bot|webhook)$")), "mention_everyone?": .bool,
        "mentions_role_id?": .list(.id), "replied_to_user_id?": .list(.id), "replied_to_message_id?": .list(.id),
        "embed_type?": .list(.choice("image", "video", "gif", "sound", "article")), "embed_provider?": .list(.text),
        "link_hostname?": .list(.text), "attachment_filename?": .list(.text), "attachment_extension?": .list(.text),
        "slop?": .range(0, 100), "include_nsfw?": .bool,
        "pinned?": .bool, "min_id?": .id, "max_id?": .id, "offset?": .range(0, 9975), "limit?": .range(1, 25),
        "sort_by?": .choice("timestamp", "relevance"), "sort_order?": .choice("desc", "asc"), "exact_total?": .bool,
    ]
    static let searchResults = named(
        "SearchResults",
        [
            "total_results": .integer, "exact_total": .bool, "messages": .list(.list(.message)),
            "doing_deep_historical_index": .bool, "threads": .list(.channel), "members": .list(.threadMember),
        ])
    static let indexNotReady = named("IndexNotReady", ["message": .text, "code": .integer, "retry_after": .number])
}
