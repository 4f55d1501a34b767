import FluxCore

/// The part of a list, by falling id, that a request asks for.
struct ListPage {
    let before: Snowflake
    let limit: Int

    init(_ query: QueryParameters) throws(APIError) {
        before = try query.snowflake("before") ?? .maximum
        limit = try query.integer("limit", in: 1...200) ?? 50
    }
}
