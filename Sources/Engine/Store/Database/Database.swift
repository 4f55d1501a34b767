import FluxCore
import Foundation
import Logging
import NIOConcurrencyHelpers
import Synchronization

/// The pool of connections to Postgres for everything that is not a lane: reads, and writes that no slot orders.
///
/// Each connection has a thread of its own with blocking calls, so no thread of Swift's cooperative pool ever waits for
/// Postgres. A call waits at most its deadline, from the moment it is made; the queue of waiting calls is bounded
/// (`StoreError.overloaded`). Connections that die are replaced, also idle ones. A repeatable query (a SELECT) whose
/// connection died under it is run again within its deadline, so that a restart of Postgres only delays it. Work that has timed out
/// gets more time at its next try (`RetryLimits`).
public final class Database: Sendable {
    /// Set in jobs. They poll with writes that mostly change nothing, and those need not wait for a standby.
    @TaskLocal package static var isBackground = false
    /// Set while a task writes only what concerns the jobs that follow routine commits (`DatabaseChanges`).
    @TaskLocal package static var isRoutine = false

    private let pool: Pool
    private let calls = Atomic<Int>(0)
    let retryLimits = NIOLockedValueBox(RetryLimits())
    let searchWords = NIOLockedValueBox(SearchWordCache())
    let keywords = NIOLockedValueBox(KeywordCache())

    /// A pool over `configuration`; it connects by itself, now and whenever a connection is lost.
    public init(configuration: DatabaseConfiguration, logger: Logger) throws(StoreError) {
        pool = try Pool(configuration: configuration, logger: logger)
        pool.start()
    }

    deinit { pool.close() }

    /// Runs one statement in a transaction of its own.
    @discardableResult
    public func run(_ statement: Statement, timeout: Duration? = nil) async throws(StoreError) -> Rows {
        if statement.query.planning == .generic { return try await lookUp([statement], timeout: timeout)[0] }
        return try await perform(statement.query.name, repeatable: statement.query.isRepeatable, timeout: timeout) {
            connection, deadline throws(StoreError) in
            let result = try connection.commit([statement], with: [], until: deadline)
            if let failure = result.failure { throw failure.error }
            guard let rows = result.rows.first else { throw .corrupt("\(statement.query.name): no answer") }
            return rows
        }
    }

    /// Runs `statements` in one pipeline and one transaction, all or nothing, and returns the rows of each.
    @discardableResult
    public func transaction(_ statements: [Statement], timeout: Duration? = nil) async throws(StoreError) -> [Rows] {
        let repeatable = statements.allSatisfy(\.query.isRepeatable)
        return try await perform(statements.last?.query.name ?? "", repeatable: repeatable, timeout: timeout) {
            connection, deadline throws(StoreError) in
            let result = try connection.commit([.begin] + statements, until: deadline)
            guard let failure = result.failure else { return Array(result.rows.dropFirst()) }
            try connection.rollBack(until: deadline)
            throw failure.error
        }
    }

    /// Runs `body` in one transaction, for statements that depend on each other's answers. `body` runs on the
    /// connection's thread and must not wait for anything else; when it throws, the transaction is rolled back.
    @discardableResult
    public func transaction<Result: Sendable>(
        timeout: Duration? = nil, name: String = #fileID,
        _ body: @escaping @Sendable (borrowing Transaction) throws(StoreError) -> Result
    ) async throws(StoreError) -> Result {
        try await perform(name, repeatable: false, timeout: timeout) { connection, deadline throws(StoreError) in
            try connection.transaction(until: deadline, body)
        }
    }

    package var sealer: Sealer { pool.configuration.sealer }
    package var changes: DatabaseChanges { pool.configuration.changes }
    package var history: HistoryGuard? { pool.configuration.history }
    package var start: StartingPhase? { pool.configuration.start }
    package var version: VersionGate { pool.configuration.version }
    package var clock: NodeClock { pool.configuration.clock }
    /// The time by which to delete what has expired. See `PurgeCutoff`.
    package var purgeCutoff: Timestamp { clock.purgeCutoff }

    /// Returns once there is a connection. It waits longer for a server that is slow than for one that refuses.
    package func connect() async throws(StoreError) {
        let timeout = Duration.seconds(15)
        let end = ContinuousClock.now + pool.configuration.current(timeout)
        while true {
            do throws(StoreError) {
                return try await perform("connect", repeatable: true, timeout: timeout) { _, _ throws(StoreError) in }
            } catch {
                guard error == .timedOut, .now < end else { throw error }
            }
        }
    }

    /// Calls that were made since the start: round trips, each of one statement or of many in one pipeline.
    public var callCount: Int { calls.load(ordering: .relaxed) }

    /// Connections that are alive at this moment; 0 means that Postgres is away.
    public var connectedCount: Int { pool.connectedCount }

    /// Refuses new calls, lets those in flight finish, closes the connections, and returns when the threads have ended.
    public func close() async {
        pool.close()
        await withCheckedContinuation { continuation in pool.whenEnded { continuation.resume() } }
    }

    func perform<Value: Sendable>(
        _ name: String, repeatable: Bool, reusesPlans: Bool = false, timeout: Duration?,
        _ body: @escaping @Sendable (Connection, ContinuousClock.Instant) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        calls.wrappingAdd(1, ordering: .relaxed)
        let trace = RequestTrace.current
        trace?.begin(.postgres)
        defer { trace?.end(.postgres) }
        let (isBackground, isRoutine) = (Self.isBackground, Self.isRoutine)
        let timeout = timeout ?? pool.configuration.current(pool.configuration.callTimeout)
        let deadline = ContinuousClock.now + timeout
        let limits = isBackground || pool.configuration.extendsTimeouts ? retryLimits : nil
        // The answer goes by way of a lock, beside the continuation: that one may be resumed before the task waits for it, and then
        // Thread Sanitizer does not see that the thread wrote before the task reads.
        let answer = NIOLockedValueBox<Result<Value, StoreError>>(.failure(.closed))
        await withCheckedContinuation { continuation in
            pool.submit(
                PoolJob(
                    deadline: deadline, isRepeatable: repeatable, reusesPlans: reusesPlans,
                    run: { connection, deadline throws(StoreError) in
                        connection.isBackground = isBackground
                        connection.isRoutine = isRoutine
                        defer { connection.isRoutine = false }
                        let begun = ContinuousClock.now
                        let factor = limits?.withLockedValue { $0.begin(name, at: begun) } ?? 1
                        let result = Result { () throws(StoreError) in
                            try body(connection, deadline + timeout * (factor - 1))
                        }
                        // A call that has mostly waited for a connection says nothing about its work.
                        var hasTimedOut = false
                        if case .failure(.timedOut) = result { hasTimedOut = .now - begun > timeout / 2 }
                        limits?.withLockedValue { $0.end(name, factor: factor, hasTimedOut: hasTimedOut, at: .now) }
                        let value = try result.get()
                        answer.withLockedValue { $0 = .success(value) }
                    },
                    succeed: { continuation.resume() },
                    fail: { error in
                        answer.withLockedValue { $0 = .failure(error) }
                        continuation.resume()
                    }))
        }
        return try answer.withLockedValue { $0 }.get()
    }

    /// Runs the steps of a read on one connection, whose thread also decodes the rows. Reads that wait share their round trips.
    /// - Parameter completion: is called once, on any thread.
    func read<Value>(_ first: ReadStep<Value>, completion: @escaping @Sendable (Result<Value, StoreError>) -> Void) {
        calls.wrappingAdd(1, ordering: .relaxed)
        let trace = RequestTrace.current
        trace?.begin(.postgres)
        let answer = NIOLockedValueBox<Result<Value, StoreError>>(.failure(.closed))
        let read = first.keeping { value in answer.withLockedValue { $0 = .success(value) } }
        @Sendable func finish(_ result: Result<Value, StoreError>) {
            trace?.end(.postgres)
            completion(result)
        }
        pool.submit(
            PoolJob(
                deadline: .now + pool.configuration.callTimeout, isRepeatable: true, reusesPlans: true, read: read,
                run: { connection, deadline throws(StoreError) in try connection.read([read], until: deadline) },
                succeed: { finish(answer.withLockedValue { $0 }) }, fail: { finish(.failure($0)) }))
    }

    /// Waits for a call that takes a completion handler. As in `perform`, the answer passes a lock.
    nonisolated(nonsending) static func answer<Value: Sendable>(
        of call: (@escaping @Sendable (Result<Value, StoreError>) -> Void) -> Void
    ) async throws(StoreError) -> Value {
        let answer = NIOLockedValueBox<Result<Value, StoreError>>(.failure(.closed))
        await withCheckedContinuation { continuation in
            call { result in
                answer.withLockedValue { $0 = result }
                continuation.resume()
            }
        }
        return try answer.withLockedValue { $0 }.get()
    }
}
