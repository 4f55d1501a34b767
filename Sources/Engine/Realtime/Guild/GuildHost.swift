import FluxCluster
import FluxCore
import FluxStore

/// A guild at its owner: `GuildHome` in production, a node on virtual time in the simulator. The host supplies the clock and the I/O,
/// and both run the same `write`. Everything, completions included, runs on the guild's loop.
package protocol GuildHost: AnyObject {
    /// Nil until the guild is founded.
    var state: GuildState? { get set }
    var version: UInt64 { get set }
    var watchers: GuildWatchers { get set }
    var moment: Timestamp { get }
    var purgeCutoff: Timestamp { get }
    /// Whether every node knows GUILD_MEMBERS_REFRESH.
    var sendsSummaries: Bool { get }

    /// Commits one transaction behind the fence.
    func commit(_ statements: [Statement], _ completion: @escaping (LaneOutcome.Result) -> Void)
    func publish(_ event: GuildEvent, marked mark: StreamMark)
    /// A plan's events are published.
    func applied(_ plan: GuildPlan)
    /// Calls back when everybody who listens has applied what was published.
    func confirm(_ completion: @escaping () -> Void)
}

extension GuildHost {
    /// Commits a plan, applies it, and completes when it is in force at every session (I7). Call it in the guild's turn.
    ///
    /// A plan without changes takes the same way, because an owner that has unknowingly lost the guild must not confirm it.
    package func write(
        _ plan: GuildPlan, with others: [Statement] = [], _ completion: @escaping (LaneOutcome.Result) -> Void
    ) {
        commit((plan.isChange ? statements(for: plan) : []) + others) { [self] result in
            guard result == .committed else { return completion(result) }
            if plan.isChange { apply(plan) }
            confirm { completion(result) }
        }
    }

    /// Returns the statements that store a plan. This includes a founding, which has no guild yet.
    func statements(for plan: GuildPlan) -> [Statement] {
        guard let state = state ?? plan.foundedGuild else { return [] }
        return state.statements(for: plan.changes, cutoff: purgeCutoff) + [.setGuildVersion(version + 1, of: state.id)]
    }

    /// A plan is durable: changes the guild and tells everyone who listens.
    func apply(_ plan: GuildPlan) {
        if state == nil { state = plan.foundedGuild }
        version += 1
        let sights = state?.threadSights(before: plan.changes, listens: watchers.contains) ?? [:]
        var events = state?.apply(plan.changes, at: moment, listens: watchers.contains) ?? []
        events += state?.threadSyncs(since: sights) ?? []
        events += plan.events
        if sendsSummaries { state?.summarize(&events, of: plan.changes) }
        // A relay continues under the next owner only if it has seen the stored version.
        if events.isEmpty { events = [GuildEvent(.guildUpdate, body: [], audience: .nobody)] }
        for var event in events {
            // Changes of access matter only to members who listen.
            if case .access(let all)? = event.control {
                event.control = .access(all.filter { watchers.contains($0.userID) })
            }
            publish(event, marked: .version(version))
        }
        for userID in plan.removedMembers { watchers.forget(userID) }
        applied(plan)
    }
}

extension GuildHome: GuildHost {
    var moment: Timestamp { .now() }
    var purgeCutoff: Timestamp { loop.services.database.purgeCutoff }
    var sendsSummaries: Bool { loop.services.database.version.allows(.seven) }

    func publish(_ event: GuildEvent, marked mark: StreamMark) { publish(event, mark) }

    func commit(_ statements: [Statement], _ completion: @escaping (LaneOutcome.Result) -> Void) {
        let completion = LoopConfined(completion)
        Task(executorPreference: loop.executor) { [self] in
            completion.value(await loop.commit(.statements(statements), slot: Slot(of: guildID), epoch: epoch))
        }
    }

    func confirm(_ completion: @escaping () -> Void) {
        let (completion, position) = (LoopConfined(completion), publisher.position)
        Task(executorPreference: loop.executor) { [self] in
            await loop.confirm(publisher.key, upTo: position)
            completion.value()
        }
    }
}
