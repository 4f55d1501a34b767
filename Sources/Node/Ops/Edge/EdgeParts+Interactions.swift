import FluxAPI

extension EdgeParts {
    /// Adds application commands and interactions.
    func addInteractions() throws(CommandFailure) -> [Chore] {
        ApplicationRoutes(database: store.database, system: accounts, services: services).register(in: routes)
        return []
    }
}
