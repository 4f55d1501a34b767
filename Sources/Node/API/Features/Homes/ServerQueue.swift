import FluxCore
import FluxStore
import NIOConcurrencyHelpers

/// Runs rounds of requests to other servers, one at a time for each.
/// Servers whose last round was slow take turns among themselves, because a member can name many that never answer.
struct ServerQueue: Sendable {
    private let slowRounds: FairQueue<String>
    private let quickRounds: FairQueue<String>
    private let slow = NIOLockedValueBox(GenerationCache<String, Bool>(generationLimit: 10_000))

    /// - Parameter wait: a round whose turn has not come by then is skipped.
    init(wait: Duration) {
        func queue(running: Int) -> FairQueue<String> {
            FairQueue(running: running, runningPerOwner: 1, waiting: Remotes.dueLimit, waitingPerOwner: 16, wait: wait)
        }
        (slowRounds, quickRounds) = (queue(running: 32), queue(running: 96))
    }

    func run(for origin: String, _ round: () async -> Void) async {
        let rounds = slow.withLockedValue { $0.find(origin) } == true ? slowRounds : quickRounds
        try? await rounds.run(for: origin) {
            let begun = ContinuousClock.now
            await round()
            slow.withLockedValue { $0.insert(.now - begun > .seconds(5), for: origin) }
        }
    }
}

extension Job {
    /// Takes the work that is due, at most every 2 s. Each server's part gets a task of its own, so a slow server delays no other.
    static func byServer<Work: Sendable>(
        _ name: String, origin: @escaping @Sendable (Work) -> String,
        due: @escaping @Sendable () async throws -> [Work],
        in database: Database, nextDue: @escaping @Sendable () async throws -> Timestamp?,
        round: @escaping @Sendable (OtherServer, [Work]) async -> Void
    ) -> Job {
        Job(name) {
            await withDiscardingTaskGroup { tasks in
                while !Task.isCancelled {
                    let seen = database.changes.withoutRoutine.count
                    // Other jobs report an outage of Postgres.
                    let all = (try? await due()) ?? []
                    for (server, work) in Dictionary(grouping: all, by: origin) {
                        tasks.addTask { await round(OtherServer(origin: server), work) }
                    }
                    guard all.count < Remotes.dueLimit else { continue }
                    try? await Task.sleep(for: .seconds(2))
                    guard database.changes.withoutRoutine.count == seen else { continue }
                    try? await database.changes.withoutRoutine.wait(after: seen, orUntil: nextDue())
                }
            }
        }
    }
}
