import FluxCore

/// What a visitor asks for. Only ids count, so an address survives renames: the words before an id are for people.
enum PagePath: Hashable, Sendable {
    case robots
    case sitemapIndex
    case sitemap(ChannelID, after: Snowflake)
    /// A forum's posts, or a channel's announcements.
    case channel(ChannelID, before: Snowflake?)
    case feed(ChannelID)
    /// A post with its replies, or an announcement.
    case item(ChannelID, Snowflake, after: MessageID?)
    /// The files of a message of an item.
    case files(ChannelID, item: Snowflake, MessageID)

    private static let slugLimit = 60

    /// Reads `/public/CHANNEL`, `/public/CHANNEL/ITEM`, `/public/CHANNEL/feed.atom` and `/public/sitemap-CHANNEL-AFTER.xml`.
    init?(channel: String, item: String?, query: QueryParameters) throws(APIError) {
        if item == nil, channel.hasPrefix("sitemap-"), channel.hasSuffix(".xml") {
            let ids = channel.dropLast(".xml".count).split(separator: "-").dropFirst()
            guard ids.count == 2, let id = ids.first.flatMap({ Snowflake(String($0)) }),
                let after = ids.last.flatMap({ Snowflake(cursor: String($0)) })
            else { return nil }
            self = .sitemap(id, after: after)
            return
        }
        guard let channelID = Self.id(endingIn: channel) else { return nil }
        switch item {
        case nil: self = .channel(channelID, before: try query.snowflake("before"))
        case "feed.atom": self = .feed(channelID)
        case let item?:
            guard let id = Self.id(endingIn: item) else { return nil }
            self = .item(channelID, id, after: try query.snowflake("after"))
        }
    }

    private static func id(endingIn segment: String) -> Snowflake? {
        segment.utf8.split(separator: UInt8(ascii: "-")).last.flatMap { Snowflake(String(decoding: $0, as: UTF8.self)) }
    }

    /// The query that names a later page, with its `?`.
    var query: String {
        switch self {
        case .channel(_, let before?): "?before=\(before)"
        case .item(_, _, let after?): "?after=\(after)"
        default: ""
        }
    }

    /// The channel whose new messages change the page.
    var growsWith: ChannelID? {
        switch self {
        case .channel(let id, before: nil), .feed(let id), .item(_, let id, _): id
        default: nil
        }
    }

    /// How long the page is cached if nothing outdates it. Counts of replies, sitemaps and an invite's expiry lag by this much.
    var lifetime: Duration {
        switch self {
        case .item, .files: .seconds(300)
        default: .seconds(60)
        }
    }

    // MARK: Canonical paths

    static func of(channel id: ChannelID, named name: String) -> String { "/public/" + segment(name, id) }

    static func of(item id: Snowflake, titled title: String, in channel: String) -> String {
        channel + "/" + segment(title, id)
    }

    static func of(sitemap id: ChannelID, after: Snowflake) -> String { "/public/sitemap-\(id)-\(after).xml" }

    /// It names the file by its place in the message, because its id would lead to the address that members use.
    static func of(file name: String, at index: Int, of message: MessageID, item: Snowflake, in channel: ChannelID)
        -> String
    {
        "/public/\(channel)/\(item)/\(message)/\(index)/\(PercentEncoding.encode(name))"
    }

    private static func segment(_ words: String, _ id: Snowflake) -> String {
        var slug = String.UnicodeScalarView()
        var count = 0
        for scalar in UploadLinks.replacing(in: words).lowercased().unicodeScalars where scalar != "'" && scalar != "’"
        {
            let properties = scalar.properties
            let isKept =
                properties.isAlphabetic || properties.generalCategory == .decimalNumber
                || properties.canonicalCombiningClass != .notReordered
            guard isKept || (slug.last ?? "-") != "-" else { continue }
            slug.append(isKept ? scalar : "-")
            count += 1
            if count == slugLimit { break }
        }
        if (slug.last ?? "-") != "-" { slug.append("-") }
        return PercentEncoding.encode(String(slug)) + id.description
    }
}
