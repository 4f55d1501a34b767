import FluxCore

/// The result of a statement: a collection of rows, held once in libpq's memory however often it is copied.
public struct Rows: Sendable, RandomAccessCollection {
    let storage: ResultStorage

    /// Rows that the statement inserted, updated, deleted or returned.
    public var affectedCount: Int { storage.affectedCount }

    public var startIndex: Int { 0 }
    public var endIndex: Int { storage.rowCount }

    public subscript(position: Int) -> Row {
        precondition(indices.contains(position), "row \(position) of \(count)")
        return Row(storage: storage, index: position)
    }

    /// As `map`. Swift does not infer a closure's type of error, so this spares each caller from naming it.
    func list<Value>(_ read: (Row) throws -> Value) throws(StoreError) -> [Value] {
        do { return try map(read) } catch { throw error as? StoreError ?? .corrupt("\(error)") }
    }

    /// The rows' values by the id in their first column.
    func byID<Value>(_ read: (Row) throws -> Value) throws(StoreError) -> [Snowflake: Value] {
        Dictionary(try list { try ($0.id(0), read($0)) }) { $1 }
    }

    /// Runs `decode`, on another thread if the result is large: callers are on an event loop, and 100 messages can have 70 MB of JSON.
    func decoded<Value: Sendable>(
        _ decode: @escaping @Sendable (Rows) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        guard storage.byteCount > 256 << 10 else { return try decode(self) }
        let task = Task.detached { Result { () throws(StoreError) in try decode(self) } }
        return try await task.value.get()
    }
}

/// A column by its name (`row.int("id")`) or, faster in long results, by its position from 0 (`row.int(0)`).
public enum Column: Sendable, ExpressibleByStringLiteral, ExpressibleByIntegerLiteral, CustomStringConvertible {
    case name(String)
    case position(Int)

    public init(stringLiteral name: String) { self = .name(name) }
    public init(integerLiteral position: Int) { self = .position(position) }

    public var description: String {
        switch self {
        case .name(let name): name
        case .position(let position): "#\(position)"
        }
    }
}
