import FluxCore

/// A query that changes existing rows of a table that is partitioned by message id. Its parameters are columns.
///
/// Postgres plans it at every call, which costs more than changing one row. So a single row gets a variant whose text names its period.
/// That plan has one partition and no join, and Postgres keeps it until it analyses that partition again.
struct MessageChangeQuery: Sendable {
    /// Makes the SQL from the source of the rows, and the bounds of their message ids for BETWEEN.
    typealias Text = @Sendable (_ rows: String, _ bounds: String) -> String

    let general: PreparedQuery
    private let firstRow: String
    private let text: Text

    init(_ name: String, _ columns: [SQLType], _ text: @escaping Text) {
        let arrays = columns.indices.map { "$\($0 + 1)" }
        let sql = text("unnest(\(arrays.joined(separator: ", ")))", "$\(columns.count + 1) AND $\(columns.count + 2)")
        general = PreparedQuery(name, sql, columns + [.int8, .int8])
        firstRow = "(SELECT \(arrays.map { $0 + "[1]" }.joined(separator: ", ")))"
        self.text = text
    }

    /// - Parameter ids: the message of each row.
    func statement(_ columns: [SQLValue], of ids: [MessageID]) -> Statement {
        guard ids.count == 1 else { return Statement(general, columns + MessageSpans.range(of: ids)) }
        let period = MessageSpans.period(of: ids[0])
        let sql = text(firstRow, MessageSpans.bounds(of: period))
        return Statement(PreparedQuery("\(general.name).\(period)", sql, general.parameterTypes.dropLast(2)), columns)
    }
}
