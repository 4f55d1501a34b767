import FluxCluster
import FluxCore
import NIOCore

/// Fetches guilds for one loop's opening sessions. Those that come while a call is in flight share the next one, so a guild's owner
/// gets one call at a time from each loop. A session waits here once for each guild. Confined to its loop.
final class LoopGuildOpenings {
    /// The guild, or nil for somebody who is no member.
    typealias Completion = @Sendable (Result<GuildOpening?, CallError>) -> Void

    /// A session that gives up on a slow owner lists the guild as unavailable, and retries after READY.
    static let timeout: TimeAmount = .milliseconds(Int64(ClientTimeout.guildCall))
    private static let batchSize = 128

    private unowned let loop: RealtimeLoop
    /// The first ones of each guild are in flight. One that has expired has no completion.
    private var waiting: [GuildID: [(request: GuildOpeningRequest, deadline: UInt64, completion: Completion?)]] = [:]

    init(loop: RealtimeLoop) { self.loop = loop }

    /// - Parameter deadline: after this time, the request fails.
    func open(_ id: GuildID, _ request: GuildOpeningRequest, until deadline: UInt64, completion: @escaping Completion) {
        guard loop.now <= deadline else { return completion(.failure(.timedOut)) }
        waiting[id, default: []].append((request, deadline, completion))
        if waiting[id]?.count == 1 { ask(id) }
    }

    private func ask(_ id: GuildID) {
        guard let requests = waiting[id]?.prefix(Self.batchSize).map(\.request) else { return }
        loop.services.system.invoke(
            GuildCalls.openBatch, on: .guild(id), GuildOpeningRequests(requests), replyOn: loop.index,
            deadline: Self.timeout
        ) { RealtimeLoop.current?.guildOpenings.answered(id, $0) }
    }

    private func answered(_ id: GuildID, _ result: Result<GuildOpeningBatch, CallError>) {
        guard let all = waiting.removeValue(forKey: id) else { return }
        // After a failure, those behind the batch would only wait for the same owner again.
        let count = (try? result.get().entries.count) ?? all.count
        let rest = all.dropFirst(count).filter { $0.completion != nil }
        waiting[id] = rest.isEmpty ? nil : rest
        ask(id)
        for (index, waiter) in all.prefix(count).enumerated() {
            let answer = result.map { $0[index] }
            waiter.completion?(answer)
            if waiter.completion == nil, case .success(_?) = answer {
                loop.users.stopWatching(id, as: waiter.request.userID)
            }
        }
    }

    /// Once a second. A call's whole timeout on top of READY's deadline would exceed the client's timeout.
    func expire(at now: UInt64) {
        for (id, all) in waiting {
            for index in all.indices where all[index].deadline < now {
                waiting[id]?[index].completion = nil
                all[index].completion?(.failure(.timedOut))
            }
        }
    }
}
