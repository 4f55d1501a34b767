import FluxAPI
import FluxConfiguration
import FluxCore
import FluxFiles
import FluxOutgoing
import FluxStore
import Logging

/// Runs the moves and bridges of the cluster while this node owns slot 0. After its death the next owner takes them over.
package struct MoveRunner: Sendable {
    static let backoff = Backoff(first: .seconds(2), longest: .seconds(300))

    let services: Services
    let database: Database
    /// For the long transactions of moves.
    let bulk: Database
    let storage: any ObjectStorage
    let spool: UploadSpool
    let discord: DiscordAddresses
    let http: OutgoingHTTP
    let publicOrigin: String
    let logger: Logger

    package init(
        services: Services, database: Database, bulk: Database, storage: any ObjectStorage, spool: UploadSpool,
        discord: DiscordAddresses, http: OutgoingHTTP, publicOrigin: String, logger: Logger
    ) {
        (self.services, self.database, self.bulk, self.storage, self.spool) = (services, database, bulk, storage, spool)
        (self.discord, self.http, self.publicOrigin, self.logger) = (discord, http, publicOrigin, logger)
    }

    /// Ends when it is cancelled. While Postgres is away, what runs goes on, because every write is fenced.
    package func run(on node: UInt16) async {
        var tasks: [Moves.Work: Task<Void, Never>] = [:]
        var wanted: Set<Moves.Work> = []
        repeat {
            let seen = database.changes.withoutRoutine.count
            let latest = try? await Moves(database).work(for: node)
            wanted = latest ?? wanted
            for (work, task) in tasks where !wanted.contains(work) {
                task.cancel()
                await task.value
                tasks[work] = nil
            }
            for work in wanted where tasks[work] == nil { tasks[work] = Task { await keepRunning(work) } }
            try? await Task.sleep(for: .seconds(1))
            if latest != nil { await database.changes.withoutRoutine.wait(after: seen) }
        } while !Task.isCancelled
        for task in tasks.values { task.cancel() }
        for task in tasks.values { await task.value }
    }

    /// Tries again after a failure, at growing intervals of up to five minutes.
    private func keepRunning(_ work: Moves.Work) async {
        var failures = 0
        while !Task.isCancelled {
            let began = ContinuousClock.now
            do { return try await work.isBridge ? DiscordBridge(of: work.guild, runner: self).run() : move(work) } catch
            {
                guard !Task.isCancelled else { return }
                failures = .now - began > .seconds(300) ? 1 : failures + 1
                logger.warning(
                    "a \(work.isBridge ? "bridge" : "move") is interrupted",
                    metadata: ["guild": "\(work.guild)", "error": "\(error)"])
            }
            try? await Task.sleep(for: Self.backoff.delay(after: failures))
        }
    }

    func client(_ token: String) -> DiscordClient {
        DiscordClient(discord, http: http, authorization: "Bot \(token)", patience: .long, parse: JSONRepair.parse)
    }

    private func move(_ work: Moves.Work) async throws {
        let moves = Moves(database)
        guard let move = try await moves.find(work.guild) else { return }
        if move.state == .cancelled {
            // A finished move may be dismissed while `flux import` adds to its guild.
            if try await ImportedGuild.find(work.guild, in: bulk) == nil {
                try await ImportRun(of: work.guild, in: bulk).abandon()
            }
            return try await moves.delete(work)
        }
        if move.isChecking { return try await check(move, work) }
        guard let token = move.token else { return }
        let report = MoveReport(isSilent: true)
        var progress = DiscordMove.Progress(messages: move.progress["messages"]?.intValue ?? 0)
        func store(_ state: Moves.State, error: String? = nil, check: MoveCheck? = nil) async throws {
            let json = progress.json(report, earlier: move.progress.elements("problems"), error: error, check: check)
            let isWanted = try await moves.report(json, as: state, of: work)
            // `run` notices a stop only after a second, in which a move could finish.
            if state == .running, !isWanted { throw CancellationError() }
        }
        do {
            guard let owner = try await Users(database).find(move.user), !owner.isDeleted else {
                throw CommandFailure(.failure, "The account that started it is deleted.")
            }
            let client = client(token)
            let job = DiscordMove(
                client: client, server: ServerData(database: bulk, storage: storage), spool: spool, actors: services,
                report: report,
                owner: owner, readsReactors: move.readsReactors, channels: move.channels,
                earlierCount: progress.messages)
            let check = try await job.run(DiscordPreview(client, guild: work.guild)) {
                progress = $0
                try await store(.running)
            }
            try await move.channels == nil ? store(.done, check: check) : moves.delete(work)
        } catch {
            try Task.checkCancellation()
            let reason = (error as? APIError)?.message ?? "\(error)"
            guard Self.mayPass(error) else { return try await store(.failed, error: reason) }
            try? await store(.running, error: reason)
            throw error
        }
    }

    /// A check that fails is not repeated by itself, since the owner is waiting for it.
    private func check(_ move: Moves.Move, _ work: Moves.Work) async throws {
        var result: JSON
        do {
            let check = try await MoveCheck(of: move.guild, in: ServerData(database: bulk, storage: storage))
            result = ["check": check.json, "error": nil]
        } catch {
            try Task.checkCancellation()
            result = ["check": nil, "error": .string("The check has failed: \(error). Check again.")]
        }
        try await Moves(database).finishCheck(move.progress.overlaid(with: result), of: work)
    }

    /// Whether a later try may work without anybody's help.
    private static func mayPass(_ error: any Error) -> Bool {
        switch error {
        case DiscordError.unreachable, DiscordError.limited, StorageError.unavailable, StorageError.full: true
        case StoreError.unavailable, StoreError.timedOut, StoreError.overloaded, StoreError.closed: true
        // A deadlock with a lane.
        case StoreError.refused("40P01", _): true
        case let error as APIError: error.status >= 500
        default: false
        }
    }
}

extension DiscordMove.Progress {
    /// - Parameter earlier: the problems of earlier runs, which this one does not meet again.
    fileprivate func json(_ report: MoveReport, earlier: [JSON], error: String?, check: MoveCheck?) -> JSON {
        let problems = report.kinds.map { kind -> JSON in
            ["text": .string(kind.example), "count": JSON(kind.count), "final": .bool(kind.isFinal)]
        }
        let others = earlier.filter { old in !problems.contains { $0["text"] == old["text"] } }
        return [
            "step": .string(step.rawValue), "messages": JSON(messages), "share": .number(.double(share)),
            "seconds_left": secondsLeft.map { JSON($0) } ?? .null, "check": check?.json ?? .null,
            "error": (error ?? outage).map(JSON.string) ?? .null,
            "problems": .array(Array((problems + others).prefix(ProblemTally.kindLimit))),
        ]
    }
}
