import Logging

/// Background work that a node repeats as long as it runs.
enum Rounds {
    /// Runs rounds until the task is cancelled. Of failures in a row only the first is logged.
    static func run(
        every interval: Duration, orWarn warning: Logger.Message, _ logger: Logger, _ round: () async throws -> Void
    ) async {
        var hasFailed = false
        while !Task.isCancelled {
            do {
                try await round()
                hasFailed = false
            } catch {
                if !hasFailed, !Task.isCancelled { logger.warning(warning, metadata: ["error": "\(error)"]) }
                hasFailed = true
            }
            try? await Task.sleep(for: interval)
        }
    }
}
