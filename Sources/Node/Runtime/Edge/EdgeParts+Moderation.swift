import FluxAPI
import FluxConfiguration
import FluxCore
import FluxStore

extension EdgeParts {
    /// Adds the audit log and its purge.
    func addModeration() throws(CommandFailure) -> [Chore] {
        ModerationFeature(services: services, database: store.database).register(in: routes)
        let purge: Chore = { [log = AuditLog(store.database), logger] in
            await Rounds.run(every: .seconds(3_600), orWarn: "old audit entries could not be removed", logger) {
                try await log.purge(at: .now())
            }
        }
        return [purge]
    }
}
