import FluxCluster
import FluxCore

/// The calls to who lends people's limits, by number; see `ChannelCalls`.
enum BudgetCalls {
    /// Lends a portion of one of the person's limits.
    static let lend = ActorCall<BudgetActor, BudgetLoanRequest, BudgetLoan>(number: 30)

    /// Tells the actor system what each call does.
    static func register(in system: ClusterActorSystem) {
        system.register(lend) { budget, request, respond in respond(budget.lend(request)) }
    }
}
