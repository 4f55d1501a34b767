import FluxStore
import Logging

/// Finds files that the database names and a node's storage lacks, as when a disk is not mounted or the storage was changed.
///
/// Files that are on their way from a running node do not count, nor do those that were given up.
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

    /// Looks for every file. `arriving` counts those that running nodes have, and this one has yet to copy.
    package func all(in storage: any ListedStorage) async throws -> (missing: Set<String>, arriving: Int, total: Int) {
        var absent = try await expected()
        let (total, awaited) = (absent.count, try await copies.awaitedFiles(of: node))
        try await storage.list { absent.subtract($0.map(\.description)) }
        return (try await stillInUse(absent.subtracting(awaited)), absent.intersection(awaited).count, total)
    }

    /// Leaves out the files that were given up, or deleted since the keys were read.
    package func stillInUse(_ keys: Set<String>) async throws(StoreError) -> Set<String> {
        keys.isEmpty ? keys : keys.intersection(try await expected())
    }

    private func expected() async throws(StoreError) -> Set<String> {
        try await FilesInUse(database).all().subtracting(FilesInUse(database).lost())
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

    package static let remedy =
        "Mount their disk, correct the storage settings, start the node that has them, or copy them from a backup."

    /// Says how many are missing, and names one.
    package static func describe(_ missing: Set<String>, of total: Int, in place: String) -> String {
        "\(missing.count) of \(total) files are missing from \(place), such as \(missing.min() ?? "")"
    }
}
