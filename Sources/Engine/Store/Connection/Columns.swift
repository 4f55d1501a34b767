/// The columns of a wide row, and the value that they make. One closure names them and reads them, so the two cannot differ:
///
///     static let columns = Columns<Ban> { row in Ban(guildID: row["b.guild_id"], reason: row["b.reason"]) }
///
/// Begin the query's list with `\(columns)`. To find that list, the closure runs on sample values. A row is then read by position, in
/// the same order. So never read a column under a condition: a debug build stops at that when it first uses the query.
struct Columns<Value>: Sendable, CustomStringConvertible {
    let fields: [RowReader.Field]
    fileprivate let make: @Sendable (inout RowReader) -> Value

    init(_ make: @escaping @Sendable (inout RowReader) -> Value) {
        var (empty, full) = (RowReader(row: nil), RowReader(row: nil, isFull: true))
        _ = (make(&empty), make(&full))
        assert(empty.fields.map(\.sql) == full.fields.map(\.sql), "\(Value.self) reads a column under a condition")
        (fields, self.make) = (empty.fields, make)
    }

    var names: [String] { fields.map(\.sql) }
    var description: String { names.joined(separator: ", ") }

    /// Throws `StoreError.corrupt` for an unexpected NULL, type or value.
    func read(_ row: Row) throws(StoreError) -> Value { try read(row, from: 0) }

    /// The same for columns that begin at `start`.
    func read(_ row: Row, from start: Int) throws(StoreError) -> Value {
        var reader = RowReader(row: row, position: start)
        let value = make(&reader)
        if let error = reader.error { throw error }
        guard reader.position == start + fields.count else {
            throw .corrupt("\(Value.self) reads a column under a condition")
        }
        return value
    }
}

/// Gives the closure of `Columns` its values. Without a row, or for a column that fails, it gives a sample.
struct RowReader {
    typealias Field = (sql: String, type: any ColumnValue.Type)

    fileprivate let row: Row?
    fileprivate var isFull = false
    fileprivate var fields: [Field] = []
    fileprivate var position = 0
    fileprivate var error: StoreError?

    /// The value of a column or any SQL expression. Only an optional may be NULL.
    subscript<Value: ColumnValue>(sql: @autoclosure () -> String) -> Value {
        mutating get { next(sql, Value.read) }
    }

    /// The text or the bytes of a sealed column.
    mutating func secret<Value: ColumnValue>(_ sql: @autoclosure () -> String, _ sealed: SealedColumn) -> Value {
        next(sql) { row, column throws(StoreError) in
            if try row.isNull(column) { return try Value.read(row, column) }
            let bytes = try row.secretBytes(column, of: sealed)
            return sealed.kind == .bytes ? bytes as? Value : String(decoding: bytes, as: UTF8.self) as? Value
        }
    }

    mutating func read<Value>(_ columns: Columns<Value>) -> Value { columns.make(&self) }

    /// Reads the columns of an outer join. Nil if the first of them is NULL.
    mutating func readIfPresent<Value>(_ columns: Columns<Value>) -> Value? {
        guard let row else { return [read(columns)].first { _ in isFull } }
        guard (try? row.isNull(.position(position))) == true else { return read(columns) }
        position += columns.fields.count
        return nil
    }

    /// Makes `Columns.read` throw. The first error counts.
    mutating func fail(_ error: StoreError) { self.error = self.error ?? error }

    private mutating func next<Value: ColumnValue>(
        _ sql: () -> String, _ read: (Row, Column) throws(StoreError) -> Value?
    ) -> Value {
        guard let row else {
            fields.append((sql(), Value.self))
            return isFull ? Value.fullSample : Value.sample
        }
        position += 1
        do throws(StoreError) {
            if let value = try read(row, .position(position - 1)) { return value }
            fail(.corrupt("\(sql()) is no \(Value.self)"))
        } catch { fail(error) }
        return Value.sample
    }
}
