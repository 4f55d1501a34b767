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
