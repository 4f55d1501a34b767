import FluxCommands
import FluxCore
import FluxStore
import Logging
import Metrics

/// Pushes the DMs and mentions that this node has committed. Pushes wait in memory, so those of a stopped node are lost.
actor PushSender {
    /// The most tries at a time.
    private static let concurrency = 32

    private let source: PushQueue
    private let client: WebPushClient
    private let services: Services
    private let logger: Logger
    /// Wakes `run` after each `plan`.
    private let planned = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    private var schedule = PushSchedule()
    private var workers = 0

    init(_ source: PushQueue, client: WebPushClient, services: Services, logger: Logger) {
        self.source = source
        self.client = client
        self.services = services
        self.logger = logger
    }

    /// Sends the pushes that are due, until the task is cancelled.
    func run() async {
        // Prometheus misses the first growth of a series that did not begin at 0.
        count("sent", 0)
        await withDiscardingTaskGroup { group in
            for await _ in planned.stream {
                schedule.advance(to: .now())
                while workers < Self.concurrency, let push = schedule.next() {
                    workers += 1
                    group.addTask { await self.work(from: push) }
                }
            }
        }
    }

    /// Schedules the pushes of the messages that were committed since the last call.
    func plan() async throws {
        defer { planned.continuation.yield() }
        let (places, dropped) = source.take()
        if dropped > 0 { count("dropped", dropped) }
        guard !places.isEmpty else { return }
        do {
            let found = try await client.subscriptions.candidates(for: places, limit: PushSchedule.limit)
            let now = Timestamp.now()
            for one in found
            where PushPreferences(settings: one.settings).allows(one.calling, in: one.channels, at: now) {
                for login in one.logins {
                    let push = PushSchedule.Push(
                        user: one.user, login: login, channel: one.channels[0], message: one.message)
                    if !schedule.add(push, at: now) { count("dropped") }
                }
            }
        } catch {
            count("dropped", places.count)
            throw error
        }
    }

    private func work(from first: PushSchedule.Push) async {
        defer { workers -= 1 }
        var next: PushSchedule.Push? = first
        while let push = next, !Task.isCancelled {
            do {
                settle(push, try await deliver(push))
            } catch let error as APIError where error.status == 403 || error.status == 404 {
                settle(push, .unwanted)
            } catch {
                settle(push, .failed("\(error)"))
            }
            next = schedule.next()
        }
    }

    /// Reads the message as its receiver, so that access, edits and deletion count as they stand at this moment.
    private func deliver(_ push: PushSchedule.Push) async throws -> WebPushClient.Outcome {
        guard
            let device = try await client.subscriptions.find(
                of: push.login, unlessRead: push.message, in: push.channel)
        else { return .unwanted }
        let reach = try await services.reach(of: push.user)
        if reach.wantsQuiet { return .unwanted }
        if reach.isActive { return .held }
        let receiver = Caller(userID: push.user, isBot: false)
        let message = try MessageReply(await services.read(.message(push.message), in: push.channel, as: receiver))
        let channel = try ChannelReply(await services.read(.get, in: push.channel, as: receiver))
        var parent = channel
        if let id = channel.parentID { parent = try ChannelReply(await services.read(.get, in: id, as: receiver)) }
        var payload = PushPayload.of(message.json, in: channel.json)
        if parent.isNSFW { payload = PushPayload.ageRestricted(payload, by: parent.json) }
        return try await client.send(payload, topic: "\(push.channel)", to: device, of: push.login)
    }

    private func settle(_ push: PushSchedule.Push, _ outcome: WebPushClient.Outcome) {
        schedule.finish(push)
        logger.debug("push", metadata: ["user": "\(push.user)", "outcome": "\(outcome)"])
        switch outcome {
        case .sent: count("sent")
        case .unwanted: count("unwanted")
        case .gone: count("gone")
        case .refused: count("refused")
        case .held: count(schedule.retry(push, at: .now()) ? "held" : "unwanted")
        case .failed(_, let backoff): count(schedule.retry(push, atLeast: backoff, at: .now()) ? "failed" : "dropped")
        }
    }

    private func count(_ outcome: String, _ number: Int = 1) {
        Counter(label: "flux_pushes_total", dimensions: [("outcome", outcome)]).increment(by: number)
    }
}
