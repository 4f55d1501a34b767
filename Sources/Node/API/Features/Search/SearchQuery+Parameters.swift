import FluxCore
import FluxStore

extension SearchQuery {
    /// Unicode scalar values of `content`.
    private static let contentLimit = 1_024

    /// Reads the parameters of protocol 5.11, but for `channel_id`. A wrong one is 400/50035 under its name.
    init(_ query: QueryParameters) throws(APIError) {
        self.init()
        content = query["content"] ?? ""
        guard content.unicodeScalars.count <= Self.contentLimit else {
            throw .form(
                ["content"], code: "BASE_TYPE_MAX_LENGTH", message: "Must be \(Self.contentLimit) or fewer in length.")
        }
        authors = try query.filterIDs("author_id")
        mentions = try query.filterIDs("mentions")
        traits = try query.filterChoices("has", SearchTrait.allCases.map(\.rawValue)).compactMap(SearchTrait.init)
        isPinned = try query.flag("pinned")
        needsTotal = try query.flag("exact_total") ?? true
        after = try query.snowflake("min_id") ?? after
        before = try query.snowflake("max_id") ?? before
        offset = try query.integer("offset", in: 0...9_975) ?? offset
        limit = try query.integer("limit", in: 1...25) ?? limit
        if try query.filterChoices("sort_order", ["desc", "asc"]).first == "asc" { order = .oldest }
        if try query.filterChoices("sort_by", ["timestamp", "relevance"]).first == "relevance" { order = .relevance }
    }
}

extension QueryParameters {
    /// Values of one filter. All filters together stay within the 64 parameters that a query may have.
    private static let filterLimit = 14

    func filterIDs(_ name: String) throws(APIError) -> [Snowflake] {
        try filterValues(name).map { text throws(APIError) in
            guard let id = Snowflake(text) else {
                throw .form([name], code: "NUMBER_TYPE_COERCE", message: "Value is not a snowflake.")
            }
            return id
        }
    }

    fileprivate func filterChoices(_ name: String, _ choices: [String]) throws(APIError) -> [String] {
        let values = try filterValues(name)
        guard values.allSatisfy(choices.contains) else {
            throw .form(
                [name], code: "BASE_TYPE_CHOICES", message: "Must be one of \(choices.joined(separator: ", ")).")
        }
        return values
    }

    private func filterValues(_ name: String) throws(APIError) -> [String] {
        let values = all(name).filter { !$0.isEmpty }
        guard values.count <= Self.filterLimit else {
            throw .form(
                [name], code: "BASE_TYPE_MAX_LENGTH", message: "Must be \(Self.filterLimit) or fewer in length.")
        }
        return values
    }
}
