import FluxAPI

extension EdgeParts {
    /// Adds the ways to sign in and to look after an account.
    func addSignIn() throws(CommandFailure) -> [Chore] {
        let shared = store.settings
        AccountRoutes(
            system: accounts, services: services, isRegistrationOpen: shared.current(\.isRegistrationOpen)
        ).register(in: routes)
        return []
    }
}
