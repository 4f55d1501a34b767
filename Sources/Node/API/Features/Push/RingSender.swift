import FluxCommands
import FluxCore
import FluxStore

/// Pushes the rings of this node's calls. They wait in memory, because a ring ends with its node.
actor RingSender {
    private struct Key: Hashable {
        let login: LoginID
        let channel: ChannelID
    }

    private struct Push {
        let ring: RingChange
        /// Whether it may alert the person. If not, it can still stop a ring that the device has got.
        let mayAlert: Bool
        var failures = 0
        var due = ContinuousClock.now
    }

    /// The most pushes that wait, and the most tries at a time.
    private static let (limit, concurrency) = (50_000, 1_024)

    private let source: PushQueue
    private let client: WebPushClient
    private let services: Services
    /// A newer change replaces an older one.
    private var waiting: [Key: Push] = [:]
    private var running: Set<Key> = []
    /// The devices that may be ringing, so that a mute or a block can stop them. A ring that ends at another owner leaves its entry until the cache drops it.
    private var ringing = GenerationCache<Key, Bool>(generationLimit: 10_000)

    init(_ source: PushQueue, client: WebPushClient, services: Services) {
        (self.source, self.client, self.services) = (source, client, services)
    }

    var isBusy: Bool { !waiting.isEmpty || !running.isEmpty }

    /// Takes in the new changes, and starts the tries that are due.
    func plan(start: PushTasks.Start) async throws {
        defer {
            for (key, push) in waiting where push.due <= .now && running.count < Self.concurrency {
                guard running.insert(key).inserted else { continue }
                waiting[key] = nil
                start { await self.send(push, to: key) }
            }
        }
        let (rings, dropped) = source.takeRings()
        if dropped > 0 { WebPushClient.count("dropped", dropped) }
        guard !rings.isEmpty else { return }
        do {
            try await add(rings)
        } catch {
            WebPushClient.count("dropped", rings.count)
            throw error
        }
    }

    private func add(_ rings: [RingChange]) async throws {
        let found = try await client.subscriptions.callees(of: rings.map { ($0.channelID, $0.userID, $0.caller.id) })
        let now = Timestamp.now()
        let quiet = try await Settings(client.subscriptions.database).quietHours(of: rings.map(\.userID), at: now)
        var heard: [(user: UserID, channel: ChannelID, seconds: Int64)] = []
        for callee in found.sorted(by: { $0.index < $1.index }) {
            let (ring, preferences) = (rings[callee.index], PushPreferences(settings: callee.settings))
            let isWelcome = callee.isWelcome && quiet[ring.userID]?.allowed.contains(ring.caller.id) != false
            if isWelcome, !preferences.isMuted([ring.channelID], at: now) {
                heard.append((ring.userID, ring.channelID, ring.state == .ringing ? RingChange.seconds : 0))
            }
            let mayAlert = isWelcome && preferences.allowsPush(in: [ring.channelID], at: now)
            for key in callee.logins.map({ Key(login: $0, channel: ring.channelID) }) {
                if waiting.count < Self.limit || waiting[key] != nil {
                    waiting[key] = Push(ring: ring, mayAlert: mayAlert)
                } else {
                    WebPushClient.count("dropped")
                }
            }
        }
        try await Remotes(client.subscriptions.database).setRings(heard)
    }

    private func send(_ push: Push, to key: Key) async {
        defer { running.remove(key) }
        let outcome = await client.record(for: push.ring.userID) { try await self.deliver(push, to: key) }
        guard case .failed(_, let backoff) = outcome, waiting[key] == nil else { return }
        guard let pause = PushTiming.retry(earlierFailures: push.failures, isDirect: false) else {
            return WebPushClient.count("dropped")
        }
        waiting[key] = Push(
            ring: push.ring, mayAlert: push.mayAlert, failures: push.failures + 1,
            due: .now + .seconds(max(pause, backoff)))
    }

    /// A ring is never held for another device. What may not alert the person only stops a device that rings.
    private func deliver(_ push: Push, to key: Key) async throws -> WebPushClient.Outcome {
        guard let device = try await client.subscriptions.find(of: key.login) else { return .unwanted }
        var ring = push.ring
        let channel = push.mayAlert ? try await channelToAlert(of: ring) : nil
        let secondsLeft = RingChange.seconds - (Timestamp.now().milliseconds - ring.at.milliseconds) / 1_000
        if channel == nil || ring.state == .ringing && secondsLeft <= 0 {
            guard ringing.find(key) != nil, ring.state != .ringing else { return .unwanted }
            ring.state = .stopped
        }
        // Before the request, which may arrive although it fails.
        if ring.state == .ringing { ringing.insert(true, for: key) }
        let outcome = try await client.send(
            PushPayload.of(ring, channelName: channel?.json["name"]?.stringValue), topic: "call \(key.channel)",
            keptFor: ring.state == .ringing ? min(secondsLeft, RingChange.seconds) : nil, to: device, of: key.login)
        if ring.state != .ringing, outcome == .sent { ringing.remove(key) }
        return outcome
    }

    /// The channel as its receiver reads it; nil if they may not, or want quiet.
    private nonisolated func channelToAlert(of ring: RingChange) async throws -> ChannelReply? {
        if try await services.reach(of: ring.userID).wantsQuiet { return nil }
        let receiver = Caller(userID: ring.userID, isBot: false)
        return try await unlessHidden { try ChannelReply(await services.read(.get, in: ring.channelID, as: receiver)) }
    }
}
