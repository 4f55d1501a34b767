import FluxAPI
import FluxCluster
import FluxData
import FluxFiles
import FluxStore

/// The files of the whole cluster: the node's own storage, and behind it those of its peers.
///
/// A new file is stored here and offered to the peers, whose `FileCopier` fetches it. Until then they read it from here.
/// `put` returns when one of them has it, or none is running.
final class ClusterStorage: ObjectStorage {
    /// The node's own directory or bucket.
    let own: any ObjectStorage
    let copies: FileCopies
    let peerFiles: PeerFiles
    let images: ImageCache
    /// Also with a common bucket each node has to see to a deleted file, because each has its own resized copies.
    let isShared = false
    let eraseDelay: Duration
    private let backup: BackupQueue?

    init(
        _ own: any ObjectStorage, images: ImageCache, eraseDelay: Duration, database: Database,
        system: ClusterActorSystem, backup: BackupQueue?
    ) {
        self.own = own
        self.backup = backup
        self.images = images
        self.eraseDelay = eraseDelay
        copies = FileCopies(database, node: system.identity.id.rawValue)
        peerFiles = PeerFiles(system)
    }

    var directory: DirectoryStorage? { own.directory }

    /// The members whose files may differ from this node's.
    func peers() async throws(StoreError) -> [FileCopies.Peer] { try await copies.peers() }

    func put(_ content: UploadedContent, at key: ObjectKey, contentType: String) async throws(StorageError) {
        guard try await store(content, at: key, contentType: contentType), !own.isShared else { return }
        try await SecondCopy(key: key, size: content.size, copies: copies, peerFiles: peerFiles).wait()
    }

    /// Keeps a file and offers it to the peers, without waiting for them.
    /// - Returns: whether there are any.
    @discardableResult
    func store(_ content: UploadedContent, at key: ObjectKey, contentType: String) async throws(StorageError) -> Bool {
        try await own.put(content, at: key, contentType: contentType)
        if key.belongsInBackup { await backup?.add(key) }
        do { return try await copies.offer([key.description]) } catch { throw .unavailable("\(error)") }
    }

    func open(_ key: ObjectKey, range: RequestedRange?) async throws(StorageError) -> OpenObject? {
        if eraseDelay > .zero {
            do { if try await copies.isDeleted(key.description) { return nil } } catch {
                throw .unavailable("\(error)")
            }
        }
        if let object = try await own.open(key, range: range) { return object }
        guard let peers = try? await peers(), let isDeleted = try? await copies.isDeleted(key.description) else {
            throw .unavailable("Postgres cannot say who else has files")
        }
        guard !isDeleted else { return nil }
        var answers = 0
        for peer in peers where peer.isLiving {
            do {
                if let object = try await peerFiles.open(key, on: peer.node, range: range) { return object }
                answers += 1
            } catch {
                if case .unsatisfiable = error { throw error }
            }
        }
        // "Not found" would be believed for good.
        if answers < peers.count, (try? await copies.isAwaited(key.description)) != false {
            throw .unavailable("the node that has the file does not answer")
        }
        return nil
    }

    /// Removes this node's copies. Each node removes its own (`DeletionJob`).
    func delete(_ key: ObjectKey) async throws(StorageError) {
        await backup?.hold(key, of: own)
        // In this order, so that no new copy can be made of it.
        try await own.delete(key)
        try await images.removeCopies(of: key)
    }
}
