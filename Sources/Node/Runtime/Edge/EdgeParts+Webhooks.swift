import FluxAPI
import FluxConfiguration

extension EdgeParts {
    /// Adds webhooks and polls.
    func addWebhooks() throws(CommandFailure) -> [Chore] {
        let database = store.database
        WebhookFeature(services: services, database: database, publicOrigin: engine.address.origin).register(in: routes)
        WebhookMessageRoutes(services: services, database: database, outgoing: outgoing, followUps: followUps).register(
            in: routes)
        let polls = PollFeature(services: services, database: database)
        polls.register(in: routes)
        let closing: Chore = { [logger] in
            await Rounds.run(
                every: .seconds(5), orWarn: "polls that are over could not be closed", logger, polls.closeDue)
        }
        return [closing]
    }
}
