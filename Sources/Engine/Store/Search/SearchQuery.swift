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
    /// Whether the search counts as far as its budget allows.
    public var needsTotal = true

    static let countLimit = 1_000

    /// The search counts up to so many hits, or to the end of its page if that is further.
    var countLimit: Int { needsTotal ? SearchScan.budget : Self.countLimit }

    public init() {}

    /// The `tsquery` conditions of its filters.
    var conditions: [String] {
        func either(_ tag: SearchTerms.Tag, _ ids: [Snowflake]) -> [String] {
            ids.isEmpty ? [] : ["(" + ids.map { tag($0) }.joined(separator: "|") + ")"]
        }
        let wanted = filters.filter { !$0.isEmpty }.map { "(" + $0.map(\.term).joined(separator: "|") + ")" }
        let unwanted = excluded.map(\.term) + either(.author, excludedAuthors) + either(.mention, excludedMentions)
        return either(.author, authors) + either(.mention, mentions) + wanted + unwanted.map { "!" + $0 }
    }
}
