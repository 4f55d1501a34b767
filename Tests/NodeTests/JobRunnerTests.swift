import FluxAPI
import FluxCore
import FluxStore
import FluxTestSupport
import Testing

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
