import FluxConfiguration
import Logging

/// Makes a cluster and its first node, and runs nothing of it.
package struct NodeFounding: Sendable {
    let configuration: NodeConfiguration
    /// Whether a cluster that is there, of the database or of the data directory, is over.
    let isAnew: Bool
    let logger: Logger

    package init(configuration: NodeConfiguration, isAnew: Bool, logger: Logger) {
        self.configuration = configuration
        self.isAnew = isAnew
        self.logger = logger
    }

    /// Returns the identity of the data directory's node, created now or earlier.
    package func run() async throws -> MemberIdentity {
        let directory = try DataDirectory(configuration.dataDirectory)
        defer { withExtendedLifetime(directory) {} }
        // Port 0 becomes known when the node runs; it says then where it is reached.
        let opened = try await NodeDatabase.open(
            configuration, file: IdentityFile(in: directory, logger: logger),
            address: configuration.clusterAdvertise ?? configuration.clusterListen, in: directory,
            isAnew: isAnew, logger: logger)
        await opened.close(logger: logger)
        return opened.identity
    }
}
