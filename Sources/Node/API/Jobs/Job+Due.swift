import FluxCore
import FluxStore

extension Job {
    /// Groups of rows that a node works on at a time.
    private static let concurrency = 16

    /// A job that does the work of a table's rows when they are due, at least once for each (see `DueTable`).
    ///
    /// Rows with the same first key run in order. One that fails does not hold up the others.
    public init(
        _ name: String, due table: DueTable, in database: Database, every interval: Duration = .seconds(1),
        work: @escaping @Sendable (DueTable.Item) async throws -> Void
    ) {
        self.init(name, every: interval) {
            var failure: (any Error)?
            while !Task.isCancelled {
                // From then on another node may have taken the rows.
                let deadline = ContinuousClock.now + .seconds(DueTable.retrySeconds)
                let items = try await table.takeDue(in: database)
                let groups = Array(Dictionary(grouping: items) { $0.keys[0] }.values)
                let failures = try await boundedMap(groups, concurrency: Self.concurrency) { group in
                    var failures: [any Error] = []
                    for item in group where .now < deadline && !Task.isCancelled {
                        do { try await work(item) } catch { failures.append(error) }
                    }
                    return failures
                }
                failure = failure ?? failures.joined().first
                if items.count < DueTable.batchSize { break }
            }
            if let failure { throw failure }
        }
    }
}
