import FluxCore

extension PreparedQuery {
    /// An array parameter whose length the planner does not see. It assumes ten elements, and would plan anew for every shorter
    /// array, which costs several times as much as the query.
    static func unsized(_ parameter: String, of element: String = "bigint") -> String {
        "(SELECT \(parameter))::\(element)[]"
    }

    /// A query that is asked for many ids at once: for each of the ids in `$1` the rows of `body`, a SELECT that knows the id as
    /// `wanted.id` and keeps its own order and limit. Behind its columns stands the id, as `wanted_id`.
    /// - Parameter order: the column of `body`, from 1, by which one id's rows are ordered; nil leaves their order open.
    static func forEach(
        _ name: String, order: Int?, _ types: [SQLType], _ body: String
    ) -> PreparedQuery {
        PreparedQuery(
            name,
            """
            SELECT found.*, wanted.id AS wanted_id FROM unnest(\(unsized("$1"))) AS wanted (id) CROSS JOIN LATERAL (
            \(body)
            ) found \(order.map { "ORDER BY wanted_id, \($0)" } ?? "")
            """, [.int8Array] + types)
    }
}

extension Rows {
    /// The rows of a query that was asked for many ids, by the id that each is for, in their order.
    func byWanted() throws(StoreError) -> [Snowflake: [Row]] {
        var rows: [Snowflake: [Row]] = [:]
        for row in self { rows[try row.id(.position(row.storage.columnNames.count - 1)), default: []].append(row) }
        return rows
    }
}
