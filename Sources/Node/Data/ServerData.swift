import FluxConfiguration
import FluxFiles
import FluxStore

/// A node's database and files, for an import or an export. The node may be running.
struct ServerData {
    let database: Database
    let storage: any ObjectStorage
    /// Set if `storage` is only the node's own, which lacks the files that it has yet to copy from its peers.
    var copies: FileCopies?

    /// Opens them for the time of `work`.
    static func use(_ installation: Installation, _ work: (ServerData) async throws -> Void) async throws {
        try await CommandFailure.explaining {
            let identity = try installation.requireIdentity()
            try await installation.withDatabase(of: identity) { database, _, _ in
                let copies = FileCopies(database, node: identity.node.rawValue)
                let storage = OfferingStorage(
                    own: try installation.storage(), copies: copies, backup: BackupQueue(installation.configuration))
                do {
                    try await work(ServerData(database: database, storage: storage, copies: copies))
                } catch StoreError.refused("42P01", _) {
                    throw CommandFailure(
                        .versionMismatch, "the database schema is outdated; start the node with this version first")
                }
            }
        }
    }
}

/// The node's own storage. Its peers are told of each new file, and copy it from the node.
private struct OfferingStorage: ObjectStorage {
    let own: any ObjectStorage
    let copies: FileCopies
    let backup: BackupQueue?

    var isShared: Bool { own.isShared }

    func put(_ content: UploadedContent, at key: ObjectKey, contentType: String) async throws(StorageError) {
        try await put([NewObject(content, at: key, contentType: contentType)])
    }

    func put(_ objects: [NewObject]) async throws(StorageError) {
        try await own.put(objects)
        for object in objects { await backup?.add(object.key) }
        do { try await copies.offer(objects.map(\.key.description)) } catch { throw .unavailable("\(error)") }
    }

    func open(_ key: ObjectKey, range: RequestedRange?) async throws(StorageError) -> OpenObject? {
        try await own.open(key, range: range)
    }

    func delete(_ key: ObjectKey) async throws(StorageError) { try await own.delete(key) }
}
