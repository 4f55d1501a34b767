import FluxCore
import FluxStore

extension PostQuery {
    mutating func readTags(_ query: QueryParameters) throws(APIError) {
        let listed = query.all("tag").flatMap { $0.split(separator: ",") }
        guard listed.count <= ForumSettings.tagLimit else { throw .tooLong("tag", ForumSettings.tagLimit) }
        tags = listed.compactMap { Snowflake(String($0)) }
        guard tags.count == listed.count else {
            throw .form(["tag"], code: "NUMBER_TYPE_COERCE", message: "Value is not a snowflake.")
        }
        needsAllTags = try query.filterChoices("tag_setting", ["match_some", "match_all"]).first == "match_all"
    }

    /// Reads the parameters of docs/api/forums.md. A wrong one is 400/50035 under its name.
    mutating func read(_ query: QueryParameters, of caller: UserID) throws(APIError) {
        words = try query.postTitle()
        try readTags(query)
        isArchived = try query.flag("archived")
        isAnswered = try query.flag("answered")
        let names = Set(query.all("state").flatMap { $0.split(separator: ",") }.map(String.init))
        states = PostState.allCases.filter { names.contains($0.name) }
        guard states.count == names.count else {
            let known = PostState.allCases.map(\.name).joined(separator: ", ")
            throw .form(["state"], code: "BASE_TYPE_CHOICES", message: "Must be one of \(known).")
        }
        following = try query.flag("following").map { (caller, $0) }
        after = try query.snowflake("min_id")
        before = try query.snowflake("max_id")
        order =
            try query.filterChoices("sort_by", Order.allCases.map(\.rawValue)).first.flatMap(Order.init)
            ?? (words.isEmpty ? .activity : .relevance)
        if let cursor = try query.snowflake("before") {
            guard order == .activity || order == .creation else {
                throw .form(
                    ["before"], code: "BASE_TYPE_INVALID", message: "Needs sort_by last_message_time or creation_time.")
            }
            if order == .activity { activeBefore = cursor } else { before = min(cursor, before ?? cursor) }
        }
        isAscending = try query.filterChoices("sort_order", ["desc", "asc"]).first == "asc"
        offset = try query.integer("offset", in: 0...9_975) ?? offset
        limit = try query.integer("limit", in: 1...25) ?? limit
    }
}

extension QueryParameters {
    func postTitle() throws(APIError) -> String { try filterTexts("name", length: 100).first ?? "" }
}
