import FluxAPI
import FluxStore

extension EdgeParts {
    /// Adds search and imported authors.
    func addSearch() throws(CommandFailure) -> [Chore] {
        // A pool of its own, so that slow searches cannot hold up log-ins and history.
        var settings = store.configuration
        settings.connections = 2
        settings.waitingLimit = 256
        let database: Database
        do { database = try Database(configuration: settings, logger: logger) } catch { throw CommandFailure(error) }
        SearchRoutes(services: services, database: database).register(in: routes)
        let (node, logger) = (store.identity.node.rawValue, logger)
        return [
            {
                await SearchSweep.run(SearchIndex(database), node: node, logger: logger)
                await database.close()
            }
        ]
    }
}
