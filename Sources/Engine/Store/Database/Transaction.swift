/// An open transaction on one connection, for the duration of a `Database.transaction` body.
public struct Transaction: ~Copyable {
    let connection: Connection
    let deadline: ContinuousClock.Instant

    /// Runs one statement and waits for its answer, on the connection's own thread. After an error the transaction can
    /// only be rolled back: throw on.
    @discardableResult
    public func run(_ statement: Statement) throws(StoreError) -> Rows {
        try run([statement])[0]
    }

    /// Runs several statements in one pipeline.
    @discardableResult
    public func run(_ statements: [Statement]) throws(StoreError) -> [Rows] {
        let result = try connection.run(statements, until: deadline)
        if let failure = result.failure { throw failure.error }
        guard result.rows.count == statements.count else { throw .corrupt("an answer is missing") }
        return result.rows
    }
}

extension Connection {
    /// Runs `body` between BEGIN and COMMIT, or ROLLBACK when it throws.
    func transaction<Result>(
        until deadline: ContinuousClock.Instant, _ body: (borrowing Transaction) throws(StoreError) -> Result
    ) throws(StoreError) -> Result {
        let transaction = Transaction(connection: self, deadline: deadline)
        try transaction.run(.begin)
        let result: Result
        do throws(StoreError) {
            result = try body(transaction)
            if let failure = try commit([], until: deadline).failure { throw failure.error }
        } catch {
            try rollBack(until: deadline)
            throw error
        }
        return result
    }

    /// Runs the last statements of a transaction and its `ending` in one pipeline, and counts the commit if it writes (I13).
    /// The result has only the rows of `statements`.
    func commit(
        _ statements: [Statement], with ending: [Statement] = [.commit], until deadline: ContinuousClock.Instant
    ) throws(StoreError) -> PipelineResult {
        let own = isRoutine ? writer.map { SeenHistory.routineWriters + $0 } : writer
        let writer = hasWritten || statements.contains(where: \.query.writes) ? own : nil
        let counting = writer.flatMap { history?.counting($0, isBackground: isBackground) }.map { [$0] } ?? []
        var result = try run(statements + counting + ending, until: deadline)
        guard result.failure == nil else { return result }
        if let writer, !counting.isEmpty, let row = result.rows[statements.count].first {
            try committed(row.int(0), by: writer, isRoutine: isRoutine)
        }
        result.rows.removeLast(counting.count + ending.count)
        return result
    }

    /// Leaves a transaction that has failed. One whose connection is given up ends with it.
    func rollBack(until deadline: ContinuousClock.Instant) throws(StoreError) {
        guard isUsable, isInTransaction else { return }
        _ = try run([.rollback], until: deadline)
    }
}

extension Statement {
    static let begin = Statement(PreparedQuery("begin", "BEGIN"))
    static let commit = Statement(PreparedQuery("commit", "COMMIT"))
    static let rollback = Statement(PreparedQuery("rollback", "ROLLBACK"))
}

extension Transaction {
    /// Runs SQL text of several commands, as migrations are.
    func runScript(_ sql: [UInt8]) throws(StoreError) {
        try connection.runScript(sql)
    }
}
