import NIOConcurrencyHelpers
import NIOCore

/// A repeated task on an event loop that chooses the time of its next run.
package final class LoopTimer: Sendable {
    private let loop: any EventLoop
    private let body: @Sendable () -> NIODeadline
    private let state = NIOLockedValueBox<(isCancelled: Bool, next: Scheduled<Void>?)>((false, nil))

    /// - Parameter body: returns the time of the next run.
    package init(on loop: any EventLoop, first: NIODeadline, _ body: @escaping @Sendable () -> NIODeadline) {
        (self.loop, self.body) = (loop, body)
        schedule(at: first)
    }

    package func cancel() { state.withLockedValue { exchange(&$0, with: (true, nil)) }.next?.cancel() }

    private func schedule(at deadline: NIODeadline) {
        state.withLockedValue { state in
            guard !state.isCancelled else { return }
            state.next = loop.scheduleTask(deadline: deadline) { [self] in schedule(at: body()) }
        }
    }
}

extension NIODeadline {
    /// The next whole second. All timers of a loop that use it cost one wake-up together.
    package static var nextSecond: NIODeadline { now().next(multipleOf: .seconds(1)) }

    /// The first later time that is a multiple of `step`, which must be positive. It is the same on all loops.
    package func next(multipleOf step: TimeAmount) -> NIODeadline {
        let step = UInt64(step.nanoseconds)
        return .uptimeNanoseconds((uptimeNanoseconds / step + 1) * step)
    }
}
