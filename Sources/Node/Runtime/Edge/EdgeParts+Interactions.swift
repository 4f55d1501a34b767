import FluxAPI
import FluxConfiguration
import FluxStore

extension EdgeParts {
    /// Bots' answers to interactions, which also come by the routes of webhooks.
    var followUps: InteractionResponses { InteractionResponses(database: store.database, services: services) }

    /// Adds application commands and interactions.
    func addInteractions() throws(CommandFailure) -> [Chore] {
        let (database, shared, outgoing, answers, logger) = (
            store.database, store.settings, outgoing, followUps, logger
        )
        let limits = RateLimitGate(
            configuration: shared.current(\.rateLimits), limiter: RealtimeRateLimiter(realtime: engine.realtime))
        ApplicationFeature(database: database, system: accounts, services: services, outgoing: outgoing).register(
            in: routes)
        InteractionFeature(
            database: database, services: services, outgoing: outgoing, limits: limits,
            publicOrigin: engine.address.origin
        )
        .register(in: routes)
        answers.register(in: routes)
        let failing: Chore = {
            await Rounds.run(every: .seconds(1), orWarn: "cannot look for unanswered interactions", logger) {
                try await answers.failOverdue()
            }
        }
        let forgetting: Chore = {
            await Rounds.run(every: .seconds(60), orWarn: "cannot delete old interactions", logger) {
                try await Interactions(database).forgetExpired()
            }
        }
        return [failing, forgetting]
    }
}
