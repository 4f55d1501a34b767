import FluxCore
import FluxOutgoing
import FluxStore
import Logging

/// Asks remotes for their counts when that is due.
struct RemotePoller: Sendable {
    /// Together with the time between rounds, it keeps counts under a minute old.
    private static let roundLimit = Duration.seconds(25)
    private static let bytesPerPerson = 160 << 10

    private let remotes: Remotes
    private let services: Services
    private let http: OutgoingHTTP
    private let logger: Logger
    private let queue = ServerQueue(wait: roundLimit)

    init(database: Database, services: Services, http: OutgoingHTTP, logger: Logger) {
        (remotes, self.services, self.http, self.logger) = (Remotes(database), services, http, logger)
    }

    var job: Job {
        .byServer(
            "remotes.poll", origin: \.origin, due: remotes.takeDue, in: remotes.database,
            nextDue: { try await NextDue.remotes.read(in: remotes.database) }, round: poll)
    }

    private func poll(_ server: OtherServer, _ polls: [Remotes.Poll]) async {
        let deadline = ContinuousClock.now + Self.roundLimit
        var rest = polls[...]
        await queue.run(for: server.origin) {
            while !rest.isEmpty {
                let batch = rest.prefix(TokenRequests.batchSize)
                guard let answers = await ask(server, batch, until: deadline) else { return }
                let outcomes = Array(zip(batch, answers))
                // Those for whom the remote had no time are asked for again, as long as it answers for others.
                let late = outcomes.filter { $0.1 == "unavailable" }.map(\.0)
                let isRepeated = late.count < batch.count
                rest = rest.dropFirst(batch.count) + (isRepeated ? late : [])
                await record(outcomes.filter { !isRepeated || $0.1 != "unavailable" })
            }
        }
        if !rest.isEmpty, !Task.isCancelled { await record(rest.map { ($0, .null) }) }
    }

    /// One answer for each poll; nil if the remote has failed.
    private func ask(_ server: OtherServer, _ polls: ArraySlice<Remotes.Poll>, until deadline: ContinuousClock.Instant)
        async -> [JSON]?
    {
        let timeLimit = min(.seconds(10), deadline - .now)
        guard timeLimit > .zero else { return nil }
        do {
            let answers = try await server.call(
                "/auth/home/counts", ["tokens": .array(polls.map { .string($0.token) })], over: http,
                timeLimit: timeLimit, sizeLimit: polls.count * Self.bytesPerPerson, isQuery: true)?["counts"]?
                .arrayValue
            return answers?.count == polls.count ? answers : nil
        } catch {
            logger.debug("a remote failed: \(error)", metadata: ["remote": "\(server.origin)"])
            return nil
        }
    }

    private func record(_ answers: [(Remotes.Poll, JSON)]) async {
        let outcomes = answers.map {
            poll, answer -> (id: Snowflake, state: Remotes.State, counts: [UInt8]?) in
            if let summary = UnreadSummary(answer) {
                return (poll.id, summary.reason == nil ? .ok : .refused, summary.json.encoded())
            }
            return (poll.id, answer == "unknown" ? .off : answer == "refused" ? .refused : .unreachable, nil)
        }
        guard let takenAt = answers.first?.0.takenAt,
            let changed = try? await remotes.record(outcomes, takenAt: takenAt)
        else { return }
        _ = try? await boundedMap(changed.map { ($0.key, $0.value) }, concurrency: 16) { id, userID in
            if await !services.announceRemotes(to: userID) { try? await remotes.repeatChange(of: id) }
        }
    }
}
