/// A read whose later statements depend on the rows of its earlier ones. It is a value without I/O, so it can be repeated, and several
/// reads can share their round trips.
enum ReadStep<Value>: Sendable where Value: Sendable {
    typealias Next = @Sendable ([Rows]) throws(StoreError) -> ReadStep

    /// Statements that only follow indexes, as for `Database.lookUp`. They see the same snapshot as those of the steps before.
    /// `isLast` ends that snapshot in the same round trip, so a step that follows after all has to begin the read again.
    case run([Statement], isLast: Bool, then: Next)
    case done(Value)

    /// The same read, which hands its result to `keep`.
    func keeping(_ keep: @escaping @Sendable (Value) -> Void) -> ReadStep<Void> {
        switch self {
        case .run(let statements, let isLast, let next):
            return .run(statements, isLast: isLast) { rows throws(StoreError) in try next(rows).keeping(keep) }
        case .done(let value):
            keep(value)
            return .done(())
        }
    }
}

extension Connection {
    private static let beginSnapshot = [
        Statement(PreparedQuery("beginSnapshot", "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY")),
        Statement(Database.lookUpSettings),
    ]

    /// Runs the reads side by side, with one round trip for the next step of them all. If one fails, all do.
    func read(_ reads: [ReadStep<Void>], until deadline: ContinuousClock.Instant) throws(StoreError) {
        let transaction = Transaction(connection: self, deadline: deadline)
        var (steps, isOpen) = (reads, false)
        do throws(StoreError) {
            while true {
                var pipeline = isOpen ? [] : Self.beginSnapshot
                var waiting: [(rows: Range<Int>, next: ReadStep<Void>.Next)] = []
                var ends = true
                for case .run(let statements, let isLast, let next) in steps {
                    waiting.append((pipeline.count..<pipeline.count + statements.count, next))
                    pipeline += statements
                    ends = ends && isLast
                }
                if waiting.isEmpty { break }
                if ends { pipeline.append(.commit) }
                isOpen = !ends
                let rows = try transaction.run(pipeline)
                steps = try waiting.map { step throws(StoreError) in try step.next(Array(rows[step.rows])) }
            }
        } catch {
            try rollBack(until: deadline)
            throw error
        }
        // A read may be done before the step that it took for its last.
        if isOpen { try rollBack(until: deadline) }
    }
}
