import FluxCore
import FluxStore

extension SearchQuery {
    /// Unicode scalar values of `content`.
    private static let contentLimit = 1_024

    /// Reads the parameters of docs/api/search.md, but for those that choose the channels. A wrong one is 400/50035 under its name.
    init(_ query: QueryParameters) throws(APIError) {
        self.init()
        content = query["content"] ?? ""
        guard content.unicodeScalars.count <= Self.contentLimit else { throw .tooLong("content", Self.contentLimit) }
        if try query.integer("slop", in: 0...100) == 0, !content.isEmpty {
            content = "\"\(content.replacing("\"", with: " "))\""
        }
        authors = try query.filterIDs("author_id")
        mentions = try query.filterIDs("mentions")
        excludedAuthors = try query.filterIDs("exclude_author_id")
        excludedMentions = try query.filterIDs("exclude_mentions")
        try readFilters(query)
        isPinned = try query.flag("pinned")
        needsTotal = try query.flag("exact_total") ?? true
        after = try query.snowflake("min_id") ?? after
        before = try query.snowflake("max_id") ?? before
        offset = try query.integer("offset", in: 0...9_975) ?? offset
        limit = try query.integer("limit", in: 1...25) ?? limit
        if try query.filterChoices("sort_order", ["desc", "asc"]).first == "asc" { order = .oldest }
        if try query.filterChoices("sort_by", ["timestamp", "relevance"]).first == "relevance" { order = .relevance }
    }

    private mutating func readFilters(_ query: QueryParameters) throws(APIError) {
        let has = try query.signedFilters("has", SearchTrait.allCases.map { ($0.rawValue, .has($0)) })
        let types = try query.signedFilters(
            "author_type", [("user", .byPerson), ("bot", .byBot), ("webhook", .byWebhook)])
        filters = has.wanted.map { [$0] } + [types.wanted]
        excluded = has.excluded + types.excluded
        if let isWanted = try query.flag("mention_everyone") {
            if isWanted { filters.append([.mentionsEveryone]) } else { excluded.append(.mentionsEveryone) }
        }
        filters += [
            try query.filterIDs("mentions_role_id").map(SearchFilter.mentionsRole),
            try query.filterIDs("replied_to_user_id").map(SearchFilter.repliesToUser),
            try query.filterIDs("replied_to_message_id").map(SearchFilter.repliesToMessage),
            try query.filterChoices("embed_type", ["image", "video", "gif", "sound", "article"]).map(
                SearchFilter.embedType),
            try query.filterTexts("embed_provider", length: 256).map(SearchFilter.embedProvider),
            try query.filterTexts("link_hostname", length: 256).map(SearchFilter.host),
            try query.filterTexts("attachment_filename", length: 1_024).map(SearchFilter.filename),
            try query.filterTexts("attachment_extension", length: 256).map(SearchFilter.fileExtension),
        ]
    }
}

extension QueryParameters {
    func filterIDs(_ name: String, limit: Int = 100) throws(APIError) -> [Snowflake] {
        try filterValues(name, limit: limit).map { text throws(APIError) in
            guard let id = Snowflake(text) else {
                throw .form([name], code: "NUMBER_TYPE_COERCE", message: "Value is not a snowflake.")
            }
            return id
        }
    }

    /// A minus sign before a choice excludes it.
    fileprivate func signedFilters(_ name: String, _ choices: [(name: String, filter: SearchFilter)]) throws(APIError)
        -> (wanted: [SearchFilter], excluded: [SearchFilter])
    {
        let given = try filterChoices(name, choices.flatMap { [$0.name, "-" + $0.name] })
        return (
            choices.filter { given.contains($0.name) }.map(\.filter),
            choices.filter { given.contains("-" + $0.name) }.map(\.filter)
        )
    }

    func filterChoices(_ name: String, _ choices: [String]) throws(APIError) -> [String] {
        let values = try filterValues(name)
        guard values.allSatisfy(choices.contains) else {
            throw .form(
                [name], code: "BASE_TYPE_CHOICES", message: "Must be one of \(choices.joined(separator: ", ")).")
        }
        return values
    }

    func filterTexts(_ name: String, length: Int) throws(APIError) -> [String] {
        let values = try filterValues(name)
        guard values.allSatisfy({ $0.unicodeScalars.count <= length }) else { throw .tooLong(name, length) }
        return values
    }

    private func filterValues(_ name: String, limit: Int = 100) throws(APIError) -> [String] {
        let values = all(name).filter { !$0.isEmpty }
        guard values.count <= limit else { throw .tooLong(name, limit) }
        return values
    }
}

extension APIError {
    static func tooLong(_ name: String, _ limit: Int) -> APIError {
        .form([name], code: "BASE_TYPE_MAX_LENGTH", message: "Must be \(limit) or fewer in length.")
    }
}
