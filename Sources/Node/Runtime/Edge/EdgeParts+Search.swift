import FluxAPI
import FluxConfiguration
import FluxRealtime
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
        SearchFeature(services: services, database: database).register(in: routes)
        ClaimRoutes(services: services, database: store.database).register(in: routes)
        let (node, realtime, logger) = (store.identity.node.rawValue, engine.realtime, logger)
        return [
            {
                await Rounds.run(every: .seconds(1), orWarn: "an import or a claim cannot be completed", logger) {
                    if let imported = try await FinishedImport.next(for: node, in: database) {
                        try await realtime.announce(imported)
                    }
                    while let move = try await AuthorMove.next(for: node, in: database) {
                        try await realtime.carryOut(move)
                    }
                }
            },
            {
                await SearchSweep.run(SearchIndex(database), node: node, logger: logger)
                await database.close()
            },
        ]
    }
}
