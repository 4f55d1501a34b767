import FluxAPI

extension EdgeParts {
    /// Adds threads and moderation.
    func addModeration() throws(CommandFailure) -> [Chore] {
        []
    }
}
