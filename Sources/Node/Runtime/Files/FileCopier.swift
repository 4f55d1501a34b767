import FluxAPI
import FluxFiles
import FluxStore

/// Gives this node a copy of every file, so that no node takes a file with it when it goes.
///
/// Nodes that have mounted one directory find each file there already and copy nothing.
struct FileCopier: Sendable {
    let storage: ClusterStorage
    let spool: UploadSpool
    /// The path or address of the node's own storage.
    let place: String
    let running = RunningCopies()

    /// Makes the node's storage known to its peers. Before the first upload.
    func register() async throws(StoreError) {
        try await storage.copies.register(place: place, isBucket: storage.own.isShared)
    }

    var job: Job {
        Job("files.copy", every: .seconds(1)) { while try await round() { try Task.checkCancellation() } }
            .onChange(in: storage.copies.database, orAt: .fileCopies, .int(storage.copies.node))
    }

    /// - Returns: whether a copy was finished, so that more may wait.
    private func round() async throws -> Bool {
        let peers = try await storage.peers()
        guard !peers.isEmpty else { return false }
        for peer in peers where !peer.isOffered { try await offerAll(to: peer.node) }
        var hasFinished = false
        var failure: (any Error)?
        for copy in try await storage.copies.takeDue() {
            do {
                let isReached = peers.contains { $0.node == copy.source && $0.isLiving }
                if try await complete(copy, isSourceLiving: isReached) { hasFinished = true }
            } catch {
                try Task.checkCancellation()
                failure = error
            }
        }
        if let failure { throw failure }
        return hasFinished
    }

    private func offerAll(to peer: UInt16) async throws {
        // Files in a bucket are not offered: it outlives its nodes, and they answer for it meanwhile.
        try await (storage.own as? DirectoryStorage)?.list { keys in
            try await storage.copies.offer(
                keys.filter { $0.segments[0] != ObjectKey.probeFolder }.map(\.description), to: peer)
        }
        try await storage.copies.offeredAll(to: peer)
    }

    /// Makes a copy and takes it off the list.
    /// - Returns: false if the copy has to wait for its source.
    func complete(_ copy: FileCopies.Copy, isSourceLiving: Bool) async throws -> Bool {
        try await running.run(copy.key) {
            guard try await make(copy, isSourceLiving: isSourceLiving) else { return false }
            try await storage.copies.finish(copy)
            return true
        }
    }

    private func make(_ copy: FileCopies.Copy, isSourceLiving: Bool) async throws -> Bool {
        guard let key = ObjectKey(path: copy.key), try await storage.own.open(key, range: nil) == nil,
            try await !storage.copies.isDeleted(copy.key)
        else {
            return true
        }
        guard isSourceLiving else { return false }
        if let object = try await storage.peerFiles.open(key, on: copy.source, range: nil) {
            // Offered on like an upload: the source may leave before the other peers have it.
            try await storage.store(
                try await spool.collect(object.reader), at: key, contentType: "application/octet-stream")
        }
        return true
    }
}

/// Keeps a round and a peer's request from fetching the same file at once.
actor RunningCopies {
    /// Further copies fail, and a later round makes them.
    private static let limit = 64

    private var keys: Set<String> = []

    func run(_ key: String, _ copy: @Sendable () async throws -> Bool) async throws -> Bool {
        while keys.contains(key) { try await Task.sleep(for: .milliseconds(20)) }
        guard keys.count < Self.limit else { throw StorageError.unavailable("too many files are being copied") }
        keys.insert(key)
        defer { keys.remove(key) }
        return try await copy()
    }
}

extension FileCopies {
    /// Waits until another member has all files of a node.
    /// - Returns: whether it has.
    func awaitCopies(of node: UInt16, atMost limit: Duration) async throws(StoreError) -> Bool {
        let end = ContinuousClock.now + limit
        while try await holdsOnlyCopies(node) {
            guard .now < end, (try? await Task.sleep(for: .milliseconds(100))) != nil else { return false }
        }
        return true
    }
}
