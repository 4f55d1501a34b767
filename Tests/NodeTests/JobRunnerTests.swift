import FluxCore
import FluxStore
import FluxTestSupport
import NIOConcurrencyHelpers
import Testing

@testable import FluxAPI
@testable import FluxRuntime

@Suite("JobRunner", .timeLimit(.minutes(5)))
struct JobRunnerTests {
    /// Longer than the suite's time limit, so a test that waits for it fails.
    private static let never = Duration.seconds(3_600)

    private let metrics = MetricsRegistry()
    private let runner: JobRunner

    init() { runner = JobRunner(metrics: metrics, logger: TestDatabase.silence) }

    private func metric(_ name: String, of job: String) -> Double? {
        let start = "flux_job_\(name){name=\"\(job)\"} "
        return metrics.render().split(separator: "\n").first { $0.hasPrefix(start) }.flatMap {
            Double($0.dropFirst(start.count))
        }
    }

    private func until(_ condition: () -> Bool) async throws {
        while !condition() { try await Task.sleep(for: .milliseconds(5)) }
    }

    @Test("A job sleeps until the cluster has its version, and counts as successful meanwhile")
    func version() async throws {
        let (gate, runs) = (VersionGate(.previous), NIOLockedValueBox(0))
        await runner.start([Job("new") { runs.withLockedValue { $0 += 1 } }.needing(.current, at: gate)])
        try await until { metric("last_success_seconds", of: "new") ?? 0 > 0 }
        #expect(runs.withLockedValue(\.self) == 0)
        gate.learn(.current)
        try await until { runs.withLockedValue(\.self) > 0 }
    }

    @Test("Only deferrable jobs wait for the end of an overload")
    func overload() async throws {
        await runner.deferJobs { true }
        await runner.start([Job("heavy") {}.deferrable, Job("urgent") {}])
        try await until { metrics.render().contains("flux_shed_total{kind=\"job\"} 1") }
        try await until { metric("last_success_seconds", of: "urgent") ?? 0 > 0 }
        #expect(metric("last_success_seconds", of: "heavy") == 0)
        await runner.deferJobs { false }
        try await until { metric("last_success_seconds", of: "heavy") ?? 0 > 0 }
    }

    @Test(
        "A job without work sleeps and counts as successful, until a change or its condition wakes it",
        arguments: [true, false])
    func sleeping(onChange: Bool) async throws {
        let (changes, runs, hasWork) = (DatabaseChanges(), NIOLockedValueBox(0), NIOLockedValueBox(false))
        var job = Job("sleepy", every: .milliseconds(1)) {
            hasWork.withLockedValue { $0 = false }
            runs.withLockedValue { $0 += 1 }
        }
        job.trigger = onChange ? .change(changes) { nil } : .condition { hasWork.withLockedValue { $0 } }
        changes.observe(.init(transactions: 7, time: .now()))
        await runner.follow(changes)
        await runner.start([job])
        for (round, transactions) in [Int64(7), 8].enumerated() {
            hasWork.withLockedValue { $0 = round > 0 }
            for _ in 0..<5 {
                let last = metric("last_success_seconds", of: "sleepy") ?? 0
                try await until {
                    changes.observe(.init(transactions: transactions, time: .now()))
                    return metric("last_success_seconds", of: "sleepy") ?? 0 > last
                }
            }
            #expect(runs.withLockedValue { $0 } == round + 1)
        }
        #expect(await runner.stop(within: Self.never).isEmpty)
    }

    @Test("A job runs again after a failure, and a success ends the row of failures")
    func failures() async throws {
        let outcomes = AsyncStream.makeStream(of: Bool.self)
        let job = Job("flaky", every: .milliseconds(1)) {
            guard await outcomes.stream.first(where: { _ in true }) == true else { throw StoreError.closed }
        }
        await runner.start([job])
        for _ in 0..<3 { outcomes.continuation.yield(false) }
        try await until { metric("consecutive_failures", of: "flaky") == 3 }
        #expect(metric("last_success_seconds", of: "flaky") == 0)

        let before = Double(Timestamp.now().seconds)
        outcomes.continuation.yield(true)
        try await until { metric("consecutive_failures", of: "flaky") == 0 }
        #expect(try #require(metric("last_success_seconds", of: "flaky")) >= before)

        // The run that is cancelled throws too, which is no failure.
        #expect(await runner.stop(within: Self.never) == [])
        #expect(metric("failures_total", of: "flaky") == 3)
    }

    @Test("The start waits for a first run, but no longer than the job allows")
    func startupWait() async throws {
        await runner.start([
            Job("awaited", every: Self.never, startupWait: Self.never) { try await Task.sleep(for: .milliseconds(50)) },
            Job("slow", startupWait: .milliseconds(1)) { try await Task.sleep(for: Self.never) },
            Job("unawaited") { try await Task.sleep(for: Self.never) },
        ])
        #expect(try #require(metric("last_success_seconds", of: "awaited")) > 0)
        #expect(await runner.stop(within: Self.never) == [])
    }

    @Test("Stopping waits for a job that takes time to end")
    func stopAwaits() async throws {
        let begun = AsyncStream.makeStream(of: Void.self)
        let job = Job("careful") {
            begun.continuation.finish()
            try? await Task.sleep(for: Self.never)
            try await Task { try await Task.sleep(for: .milliseconds(50)) }.value
        }
        await runner.start([job])
        for await _ in begun.stream {}
        #expect(await runner.stop(within: Self.never) == [])
        #expect(try #require(metric("last_success_seconds", of: "careful")) > 0)
    }

    @Test("Stopping gives up on a job that ignores cancellation, and names it")
    func stopTimesOut() async {
        let blocker = Task { try await Task.sleep(for: Self.never) }
        defer { blocker.cancel() }
        let begun = AsyncStream.makeStream(of: Void.self)
        let job = Job("stuck") {
            begun.continuation.finish()
            try await blocker.value
        }
        await runner.start([job])
        for await _ in begun.stream {}
        #expect(await runner.stop(within: .milliseconds(10)) == ["stuck"])
    }
}
