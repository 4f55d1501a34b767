extension Schema {
    static let searchQuery: Schema = [
        "content?": .text, "author_id?": .list(.id), "channel_id?": .list(.id), "mentions?": .list(.id),
        "has?": .list(.choice("link", "embed", "file", "image", "video", "sound", "poll", "snapshot")),
        "pinned?": .bool, "min_id?": .id, "max_id?": .id, "offset?": .range(0, 9975), "limit?": .range(1, 25),
        "sort_by?": .choice("timestamp", "relevance"), "sort_order?": .choice("desc", "asc"), "exact_total?": .bool,
    ]
    static let searchResults = named(
        "SearchResults",
        [
            "total_results": .integer, "exact_total": .bool, "messages": .list(.list(.message)),
            "doing_deep_historical_index": .bool,
        ])
    static let indexNotReady = named("IndexNotReady", ["message": .text, "code": .integer, "retry_after": .number])
}
