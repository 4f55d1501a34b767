import FluxAPI

extension EdgeParts {
    /// Adds administration, reports and push.
    func addAdministration() throws(CommandFailure) -> [Chore] {
        []
    }
}
