import FluxCluster
import FluxCore

/// Keeps an owner that has been replaced, and does not know it yet, from answering out of its old state (I7, I9).
///
/// A change is checked by the fence of its commit. Every other answer needs proof that no successor had begun to serve when the call
/// arrived. That is the node's `ReadLease`, or else a query.
struct LeaseCheck: Sendable {
    let services: RealtimeServices
    let slot: Slot
    let epoch: Epoch

    /// Whether the proof is at hand, so that the owner may answer without a query or a task.
    var isHeld: Bool { services.isAlone || services.leases.covers(slot, epoch) }

    /// - Throws: `SlotLoss.notBegun`, which sends the call on to the successor; `APIError.notCommitted` if Postgres cannot say.
    nonisolated(nonsending) func require() async throws {
        if isHeld { return }
        // A single node needs no answer: while Postgres is away, nobody else can have taken the slot.
        let isSingle = services.peers.isEmpty
        if isSingle, services.database.connectedCount == 0 { return }
        let stored: Epoch?
        do { stored = try await services.leases.storedEpoch(of: slot) } catch {
            if isSingle { return }
            throw APIError.notCommitted
        }
        guard stored != epoch else { return }
        if stored ?? 0 > epoch { services.system.giveUp([slot: epoch]) }
        throw SlotLoss.notBegun
    }

    /// Runs a command at an actor's entrance.
    /// - Parameter isFenced: whether `body` succeeds only after Postgres has checked the lease. Then only a refusal costs a query.
    nonisolated(nonsending) func run<Value>(
        isFenced: Bool, _ body: nonisolated(nonsending) () async throws -> Value
    ) async throws -> Value {
        guard isFenced else {
            try await require()
            return try await body()
        }
        do { return try await body() } catch {
            if Self.revealsState(error) { try await require() }
            throw error
        }
    }

    /// Answers a call that has failed. A refusal waits for the check.
    func fail(_ respond: Responder<some WireCodable>, with error: any Error) {
        guard Self.revealsState(error), !isHeld else { return respond.fail(error) }
        Task {
            do { try await require() } catch { return respond.fail(error) }
            respond.fail(error)
        }
    }

    /// A rate limit is left out, because its caller retries anyway, and a flood must not cost queries.
    private static func revealsState(_ error: any Error) -> Bool {
        (error as? APIError).map { $0.status < 500 && $0.status != 429 } ?? false
    }
}
