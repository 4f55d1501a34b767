import FluxCore

/// A query whose text names one period of message ids, so that its plan has a single partition.
///
/// With the range in parameters, Postgres would lock every partition at each call, which on an old server costs more than the read.
final class PeriodQuery: Sendable {
    private let make: @Sendable (UInt64) -> PreparedQuery
    private let queries = Locked<[UInt64: PreparedQuery]>([:])

    /// - Parameter text: makes the SQL from the period's bounds for BETWEEN.
    init(_ name: String, _ types: [SQLType], _ text: @escaping @Sendable (_ bounds: String) -> String) {
        make = { PreparedQuery("\(name).\($0)", text(MessageSpans.bounds(of: $0)), types) }
    }

    subscript(period: UInt64) -> PreparedQuery {
        queries.withLock { queries in
            let query = queries[period] ?? make(period)
            queries[period] = query
            return query
        }
    }
}
