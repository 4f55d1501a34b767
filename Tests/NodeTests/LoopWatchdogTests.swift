import Dispatch
import NIOCore
import NIOPosix
import Testing

@testable import FluxRuntime

@Suite(.timeLimit(.minutes(2))) struct LoopWatchdogTests {
    @Test func onlyTheLoopThatHangsIsReported() async throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
        let release = DispatchSemaphore(value: 0)
        Array(group.makeIterator())[1].execute { release.wait() }
        let (reports, report) = AsyncStream.makeStream(of: Int.self)
        let watchdog = LoopWatchdog.start(
            on: MultiThreadedEventLoopGroup.singleton.next(), for: group, interval: .milliseconds(10), checks: 300
        ) { report.yield($0) }
        #expect(await reports.first { _ in true } == 1)
        let stopped = group.next().makePromise(of: Void.self)
        watchdog.cancel(promise: stopped)
        release.signal()
        try await stopped.futureResult.get()
        try await group.shutdownGracefully()
    }
}
