import FluxAPI

extension EdgeParts {
    /// Adds webhooks and polls.
    func addWebhooks() throws(CommandFailure) -> [Chore] {
        []
    }
}
