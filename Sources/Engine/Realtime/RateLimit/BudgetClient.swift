import FluxCluster
import FluxCommands
import FluxCore
import NIOConcurrencyHelpers
import NIOCore
import Synchronization

/// Holds this node's borrowed shares of people's budgets and asks their lenders for more. It is the shell around `BorrowedBudget`, usable
/// from any thread. It takes one short lock a call, and calls the lender once for each portion.
///
/// Bounded as `LocalRateLimiter` is: when too many budgets are open, a new one is let through uncounted.
final class BudgetClient: Sendable {
    private static let shardCount = 16
    private static let sweepAt = 1_024
    private static let capacity = 1 << 14

    private struct Shard {
        var budgets = BoundedTable<UserBudget, BorrowedBudget>(
            sweepAt: BudgetClient.sweepAt, capacity: BudgetClient.capacity)
        var waiters: [UserBudget: [@Sendable () -> Void]] = [:]
    }

    private let system: ClusterActorSystem
    private let clock: RealtimeClock
    private let timeout: TimeAmount
    private let shards = (0..<shardCount).map { _ in NIOLockedValueBox(Shard()) }
    private let asked = Atomic<Int>(0)
    private let unanswered = Atomic<Int>(0)

    /// - Parameter timeout: how long a call waits for the lender before the node lends itself.
    init(system: ClusterActorSystem, clock: RealtimeClock, timeout: TimeAmount) {
        self.system = system
        self.clock = clock
        self.timeout = timeout
    }

    /// How often a lender was asked.
    var loanCount: Int { asked.load(ordering: .relaxed) }

    /// How often it did not answer.
    var ownLoanCount: Int { unanswered.load(ordering: .relaxed) }

    /// Takes one use of a budget, as soon as it is known whether there is one. `completion` may run at once, or on any loop.
    func take(
        _ budget: UserBudget, _ rule: RateWindow.Rule, for trace: RequestTrace?,
        then completion: @escaping @Sendable (RateWindow.Decision) -> Void
    ) {
        let shard = shards[Int(UInt(bitPattern: budget.hashValue) % UInt(Self.shardCount))]
        let now = clock.milliseconds
        let step = shard.withLockedValue { shard in
            let step = Self.take(budget, rule, in: &shard, at: now)
            if case .decided = step { return step }
            shard.waiters[budget, default: []].append { self.take(budget, rule, for: trace, then: completion) }
            return step
        }
        switch step {
        case .decided(let decision): completion(decision)
        case .wait: break
        case .ask: borrow(budget, rule, in: shard, for: trace)
        }
    }

    private static func take(
        _ budget: UserBudget, _ rule: RateWindow.Rule, in shard: inout Shard, at now: UInt64
    ) -> BorrowedBudget.Step {
        guard shard.budgets.hasRoom(for: budget, at: now, droppingWhere: { $0.isOver(at: now) }) else {
            var window = RateWindow()
            return .decided(window.take(rule, at: now))
        }
        return shard.budgets.entries[budget, default: BorrowedBudget()].take(rule, at: now)
    }

    /// Asks the lender for a portion. Then all who wait try again.
    private func borrow(
        _ budget: UserBudget, _ rule: RateWindow.Rule, in shard: NIOLockedValueBox<Shard>, for trace: RequestTrace?
    ) {
        asked.wrappingAdd(1, ordering: .relaxed)
        let wanted = shard.withLockedValue { $0.budgets.entries[budget]?.wanted ?? 1 }
        let request = BudgetLoanRequest(
            bucket: budget.bucket, place: budget.place, rule: rule, wanted: wanted, borrower: system.identity.id)
        let askedAt = clock.milliseconds
        system.invoke(BudgetCalls.lend, on: .budget(of: budget.userID), request, for: trace, deadline: timeout) {
            [self] result in
            let loan = try? result.get()
            if loan == nil { unanswered.wrappingAdd(1, ordering: .relaxed) }
            let now = clock.milliseconds
            let waiters = shard.withLockedValue { shard in
                if let loan {
                    shard.budgets.entries[budget]?.answered(loan, to: rule, askedAt: askedAt, at: now)
                } else {
                    shard.budgets.entries[budget]?.unreachable(rule, at: now)
                }
                return shard.waiters.removeValue(forKey: budget) ?? []
            }
            for tryAgain in waiters { tryAgain() }
        }
    }
}
