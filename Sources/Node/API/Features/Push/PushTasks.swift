/// Runs each try in a task of its own, so that planning never waits for a push service. The senders limit their number.
struct PushTasks: Sendable {
    typealias Work = @Sendable () async -> Void
    typealias Start = @Sendable (@escaping Work) -> Void

    private let queue = AsyncStream.makeStream(of: Work.self)

    var start: Start { { [continuation = queue.continuation] in continuation.yield($0) } }

    /// Returns when it is cancelled and its tries have ended.
    func run() async {
        await withDiscardingTaskGroup { group in
            for await work in queue.stream { group.addTask { await work() } }
        }
    }
}
