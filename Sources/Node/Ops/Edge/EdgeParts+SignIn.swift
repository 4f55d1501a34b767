import FluxAPI

extension EdgeParts {
    /// Adds the ways to sign in and to look after an account.
    func addSignIn() throws(CommandFailure) -> [Chore] {
        AccountRoutes(
            system: accounts, services: services, gate: store.settings.registrationGate
        ).register(in: routes)
        return []
    }
}
