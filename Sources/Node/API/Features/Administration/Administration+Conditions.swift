import FluxCore

extension APIRequest {
    /// The query of a removal. A mistyped, empty or repeated condition is refused, because it could widen the removal.
    /// A removal in steps also takes a `cursor`, which its preview does not.
    func conditions(_ names: String..., isStepwise: Bool = false) throws(APIError) -> QueryParameters {
        let known = isStepwise && http.method == .delete ? names + ["cursor"] : names
        if let wrong = query.pairs.first(where: { !known.contains($0.name) || $0.value.isEmpty }) {
            throw .form([wrong.name], code: "BASE_TYPE_INVALID", message: "This condition is unknown or empty.")
        }
        guard Set(query.pairs.map(\.name)).count == http.uri.query?.split(separator: "&").count ?? 0 else {
            throw .notAdministrable("A condition is repeated, or not percent-encoded properly.")
        }
        return query
    }
}

extension QueryParameters {
    /// The ids at which a removal goes on.
    func cursor(of count: Int) throws(APIError) -> [Snowflake]? {
        guard let parts = self["cursor"]?.split(separator: "-") else { return nil }
        let ids = parts.compactMap { Snowflake(String($0)) }
        guard parts.count == count, ids.count == count else {
            throw .form(["cursor"], code: "BASE_TYPE_INVALID", message: "Must be the cursor of the last answer.")
        }
        return ids
    }
}

/// The conditions that choose both files and messages.
extension Administration {
    /// The lowest id that is too young for `older_than_seconds`.
    func ageLimit(in query: QueryParameters) throws(APIError) -> MessageID? {
        try query.integer("older_than_seconds", in: Self.durations).map {
            .lowest(atMilliseconds: system.now().adding(seconds: -Int64($0)).milliseconds)
        }
    }

    /// Webhooks and deleted people are authors too, so an id needs no account.
    func author(in query: QueryParameters) async throws -> UserID? {
        guard let name = query["user"] else { return nil }
        if let id = Snowflake(name), name.count > 15 { return id }
        return try await account(name).id
    }
}
