import FluxCore

/// One search. A hit has all of the words, and one of the values of each list that is not empty.
public struct SearchQuery: Sendable {
    public enum Order: Sendable { case newest, oldest, relevance }

    /// See `SearchExpression`.
    public var content = ""
    public var authors: [UserID] = []
    public var mentions: [UserID] = []
    public var excludedAuthors: [UserID] = []
    public var excludedMentions: [UserID] = []
    /// A hit has one filter of each list.
    public var filters: [[SearchFilter]] = []
    /// A hit has none of these.
    public var excluded: [SearchFilter] = []
    public var isPinned: Bool?
    /// Both bounds are exclusive.
    public var after = MessageID(0)
    public var before = MessageID.maximum
    public var order = Order.newest
    public var offset = 0
    public var limit = 25
    /// Without it, the search counts up to `countLimit` hits, or to the end of its page if that is further.
    public var needsTotal = true

    public static let countLimit = 1_000

    /// Up to this many channels are looked up one by one. For more, their guild's tag is cheaper.
    private static let channelTagLimit = 8

    public init() {}

    /// The whole `tsquery`, given those of the content; nil where the primary key answers the search.
    func terms(with words: [String], in scope: ReadableChannels, of guild: GuildID?) -> String? {
        func either(_ tag: SearchTerms.Tag, _ ids: [Snowflake]) -> String? {
            ids.isEmpty ? nil : "(" + ids.map { tag($0) }.joined(separator: "|") + ")"
        }
        var wanted = words + [either(.author, authors), either(.mention, mentions)].compactMap(\.self)
        wanted += filters.filter { !$0.isEmpty }.map { "(" + $0.map(\.term).joined(separator: "|") + ")" }
        wanted += excluded.map { "!" + $0.term }
        wanted += [either(.author, excludedAuthors), either(.mention, excludedMentions)].compactMap {
            $0.map { "!" + $0 }
        }
        let place =
            scope.parents.isEmpty && scope.ids.count <= Self.channelTagLimit
            ? either(.channel, scope.ids) : guild.map { SearchTerms.Tag.guild($0) }
        return wanted.isEmpty && scope.parents.isEmpty
            ? nil : (wanted + [place].compactMap(\.self)).joined(separator: "&")
    }
}
