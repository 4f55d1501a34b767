import FluxStore
import Logging

/// Finds files that the database names and a node's storage lacks, as when a disk is not mounted or the storage was changed.
///
/// Files that are on their way from another node do not count.
package struct MissingFiles: Sendable {
    /// The attachments, and the other files, that a starting node looks for.
    private static let sampleSize = 100
    /// How long a starting node lets its peers list their files.
    private static let peerTimeout = Duration.seconds(30)

    let database: Database
    let node: UInt16

    package init(database: Database, node: UInt16) {
        self.database = database
        self.node = node
    }

    private var copies: BackupStore { BackupStore(database, schema: FilesInUse.firstSchema) }

    /// Looks for every file.
    package func all(in storage: any ListedStorage) async throws -> (missing: Set<String>, total: Int) {
        let named = try await FilesInUse(database).all()
        var missing = named.subtracting(try await copies.awaitedFiles(of: node))
        try await storage.list { missing.subtract($0.map(\.description)) }
        return (try await stillInUse(missing), named.count)
    }

    /// Leaves out the files that were deleted since the keys were read.
    package func stillInUse(_ keys: Set<String>) async throws(StoreError) -> Set<String> {
        keys.isEmpty ? keys : keys.intersection(try await FilesInUse(database).all())
    }

    /// Looks for a sample of the files, and logs an error if some are missing.
    package func report(in storage: any ObjectStorage, at place: String, to logger: Logger) async throws {
        let deadline = ContinuousClock.now + Self.peerTimeout
        while try await !copies.peersYetToOffer(to: node).isEmpty, .now < deadline {
            try await Task.sleep(for: .milliseconds(500))
        }
        let sample = try await FilesInUse(database).sample(Self.sampleSize)
        guard !sample.isEmpty else { return }
        var missing: Set<String> = []
        for key in sample.subtracting(try await copies.awaitedFiles(of: node)).compactMap(ObjectKey.init(path:)) {
            if try await storage.open(key, range: nil) == nil { missing.insert(key.description) }
        }
        missing = try await stillInUse(missing)
        guard !missing.isEmpty else { return }
        logger.error(
            "\(missing.count) of \(sample.count) checked files are missing from \(place). \(Self.remedy) `flux doctor` counts them all."
        )
    }

    package static let remedy = "Mount their disk, correct the storage settings, or copy them from a backup."

    /// Says how many are missing, and names one.
    package static func describe(_ missing: Set<String>, of total: Int, in place: String) -> String {
        "\(missing.count) of \(total) files are missing from \(place), such as \(missing.min() ?? "")"
    }
}
