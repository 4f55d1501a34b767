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
        "exclude_author_id?": .list(.id), "exclude_mentions?": .list(.id), "exclude_channel_id?": .list(.id),
        "include_threads?": .bool,
    ]
    static let searchEverywhereQuery = searchQuery.adding(["guild_id?": .list(.id), "dms?": .bool])
    static let authorQuery: Schema = [
        "query": .string(1, 100), "guild_id?": .list(.id), "dms?": .bool, "channel_id?": .list(.id),
        "exclude_channel_id?": .list(.id), "include_threads?": .bool, "include_nsfw?": .bool,
    ]
    static let foundAuthors: Schema = [
        "authors": .list(["name": .text, "user": .user]), "unavailable_guilds": .list(.id),
        "doing_deep_historical_index": .bool,
    ]
    private static let searchHit = all(
        .message,
        [
            "hit": .bool, "guild_id?": .id, "thread_name?": .text,
            "highlights": .list(["field": .text, "ranges": .list(.list(.integer, 2, 2))]),
        ])
    static let searchResults = named(
        "SearchResults",
        [
            "total_results": .integer, "exact_total": .bool, "messages": .list(.list(searchHit)),
            "doing_deep_historical_index": .bool, "threads": .list(.channel), "members": .list(.threadMember),
            "terms": .list(["text": .text, "excluded": .bool, "quoted": .bool, "prefix": .bool]),
            "suggestion": .nullable(.text), "partial": .bool, "continue_from": .nullable(.id),
            "unavailable_guilds": .list(.id),
        ])
    static let indexNotReady = named("IndexNotReady", ["message": .text, "code": .integer, "retry_after": .number])

    /// An object with more optional keys. A query cannot be described with `all`, because each key becomes a parameter.
    func adding(_ optional: Schema) -> Schema {
        let properties = (json["properties"] ?? .null).overlaid(with: optional.json["properties"] ?? .null)
        return Schema(json: json.overlaid(with: ["properties": properties]), using: [self, optional])
    }
}
