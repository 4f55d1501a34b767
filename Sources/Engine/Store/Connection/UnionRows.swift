/// The result of a query with several kinds of rows, each in columns of its own. Unlike the statements of a pipeline, its parts can
/// depend on each other.
struct UnionRows {
    /// One kind of row.
    struct Part {
        let columns: [String]
        /// The query from its FROM on.
        let source: String
    }

    private var parts: [(rows: [Row], start: Int)] = []

    /// SQL for the rows of all parts, in no order. The first column is the part's index.
    /// - Parameter tables: where the columns get their types from. Postgres would take two NULLs for text.
    static func sql(_ parts: [Part], typedBy tables: String) -> String {
        let types = "SELECT 0, \(parts.flatMap(\.columns).joined(separator: ", ")) FROM \(tables) WHERE false"
        return parts.indices.reduce(types) { sql, index in
            let columns: [String] = parts.indices.flatMap { other in
                parts[other].columns.map { other == index ? $0 : "NULL" }
            }
            return sql + "\nUNION ALL SELECT \(index), \(columns.joined(separator: ", ")) \(parts[index].source)"
        }
    }

    init(_ rows: Rows, of layout: [Part]) throws(StoreError) {
        var start = 1
        for part in layout {
            parts.append(([], start))
            start += part.columns.count
        }
        for row in rows {
            let index = Int(try row.int(0))
            guard parts.indices.contains(index) else { throw .corrupt("no part \(index)") }
            parts[index].rows.append(row)
        }
    }

    /// A part's rows, and the position of its first column.
    subscript(index: Int) -> (rows: [Row], start: Int) { parts[index] }
}

extension [Row] {
    func sorted(byColumn position: Int) throws(StoreError) -> [Row] {
        let keys = try map { row throws(StoreError) in try row.int(.position(position)) }
        return indices.sorted { keys[$0] < keys[$1] }.map { self[$0] }
    }
}
