import FluxCore

extension Database {
    /// The rows of a query as JSON objects, for lists that are shown and not computed with.
    ///
    /// Column names are the keys. The columns `id` and `…_id` hold snowflakes, which the API writes as strings.
    func listing(_ query: PreparedQuery, _ parameters: [SQLValue] = []) async throws(StoreError) -> [JSON] {
        var objects: [JSON] = []
        for row in try await run(Statement(query, parameters)) {
            var members: [JSONObject.Member] = []
            for (position, name) in row.storage.columnNames.enumerated() {
                members.append(.init(key: name, value: try row.shown(position, named: name)))
            }
            objects.append(.object(JSONObject(members)))
        }
        return objects
    }
}

extension Row {
    fileprivate func shown(_ position: Int, named name: String) throws(StoreError) -> JSON {
        let column = Column.position(position)
        if try isNull(column) { return .null }
        if name == "id" || name.hasSuffix("_id") { return JSON(try id(column)) }
        switch storage.type(ofColumn: position) {
        case .bool: return .bool(try bool(column))
        case .int2, .int4, .int8: return .number(.integer(try int(column)))
        case .timestamptz: return .string(try timestamp(column).iso8601)
        case .json: return try parsed(column)
        default: return .string(try text(column))
        }
    }
}
