import FluxCore
import FluxStore

/// Leases pushes from the cluster's queue, starts their tries, and stores the results.
///
/// Asking a person's actor about their sessions loads it. In an audience of over 100 devices, it is therefore asked
/// only if another of their logins was refreshed within the hour, or their settings mention "do not disturb".
///
/// Nodes change the queue in turns, under one advisory lock, and send in parallel. A lease lasts 10 s, and is renewed
/// during a try. A row is deleted two days after its last try.
actor PushSender {
    private static let batchSize = 250
    /// The most leases. It is above the limit on open requests, so slow services cannot use it up.
    private static let limit = PushLimits.total + 2 * batchSize
    /// The pushes of a larger audience start one after another, because a burst would delay the chat.
    private static let burstLimit = 20

    private let queue: PendingPushes
    private let delivery: PushDelivery
    private var running: Set<PendingPush.Key> = []
    private var results: [PendingPushes.Result] = []

    init(_ queue: PendingPushes, delivery: PushDelivery) { (self.queue, self.delivery) = (queue, delivery) }

    var isBusy: Bool { !running.isEmpty || !results.isEmpty }

    /// Starts the tries that are due.
    func plan(start: PushTasks.Start) async throws {
        if !isBusy, try await !queue.hasWork() { return }
        while true {
            let batch = try await advance(taking: min(Self.batchSize, Self.limit - running.count))
            try await begin(batch, start: start)
            guard batch.count == Self.batchSize else { return }
            try await Task.sleep(for: .milliseconds(200))
        }
    }

    /// Stores the last results of a node that stops, so that the next one neither repeats them nor waits for their leases.
    func stop() async throws {
        if !results.isEmpty { _ = try await advance(taking: 0) }
    }

    private func advance(taking count: Int) async throws -> [PendingPush] {
        let ended = results
        results = []
        do {
            return try await queue.advance(results: ended, running: Array(running), taking: count)
        } catch {
            results += ended
            throw error
        }
    }

    private func begin(_ batch: [PendingPush], start: PushTasks.Start) async throws {
        let now = Timestamp.now()
        let filters = batch.filter { $0.kind == .message }.map { (push: $0, filter: $0.filter(at: now)) }
        let quiet = try await Settings(delivery.reader.database).quietHours(of: batch.map(\.user), at: now)
        let news = try await queue.news(for: filters.filter { !$0.filter.isEmpty }, quiet: quiet)
        let contents = PushContents()
        for (index, push) in batch.enumerated() where running.insert(push.key).inserted {
            let (news, delay) = (news[push.key], push.audience > Self.burstLimit ? 500 * index / batch.count : 0)
            start { [delivery] in
                if delay > 0 { try? await Task.sleep(for: .milliseconds(delay)) }
                let outcome = await delivery.client.record(for: push.user) {
                    try await delivery.deliver(push, news: news, during: quiet[push.user], sharing: contents)
                }
                await self.end(push, upTo: news?.newest, outcome)
            }
        }
    }

    private func end(_ push: PendingPush, upTo message: MessageID?, _ outcome: WebPushClient.Outcome) {
        running.remove(push.key)
        switch outcome {
        case .held(let seconds): return results.append(.init(retrying: push, afterSeconds: seconds))
        case .failed(_, let backoff):
            let isDirect = push.kind == .message && push.guild == nil
            if let pause = PushTiming.retry(earlierFailures: push.failures, isDirect: isDirect) {
                return results.append(.init(retrying: push, afterSeconds: max(pause, backoff), hasFailed: true))
            }
            WebPushClient.count("dropped")
        case .sent, .unwanted, .gone, .refused: break
        }
        results.append(.init(finishing: push, upTo: message))
    }
}
