import FluxAPI

extension EdgeParts {
    /// Adds search and imported authors.
    func addSearch() throws(CommandFailure) -> [Chore] {
        []
    }
}
