import DequeModule
import FluxCluster
import FluxFiles
import NIOCore

/// Reads files from the shelves of other nodes.
///
/// Few pieces are in flight at a time, so that many downloads cannot fill a link. The other readers wait in order: at most one for
/// each connection of a client.
actor PeerFiles {
    private let system: ClusterActorSystem
    private var freePlaces = 8
    private var waiting: Deque<CheckedContinuation<Void, Never>> = []

    init(_ system: ClusterActorSystem) { self.system = system }

    /// Opens a file of another node, as `ObjectStorage.open` does.
    func open(_ key: ObjectKey, on node: UInt16, range requested: RequestedRange?) async throws(StorageError)
        -> OpenObject?
    {
        guard let size = try await ask(node, { try await $0.size(of: key.description) }), size >= 0 else { return nil }
        guard let range = requested.map({ $0.resolve(size: size) }) ?? 0..<size else {
            throw .unsatisfiable(size: size)
        }
        return OpenObject(size: size, range: range, reader: Reader(key, on: node, range: range, files: self))
    }

    /// Has another node copy a file from this one.
    /// - Returns: false if its storage is full or refuses.
    func requestCopy(of key: ObjectKey, on node: UInt16, within seconds: Int64) async throws(StorageError) -> Bool {
        let source = UInt32(system.identity.id.rawValue)
        return try await ask(node) { server in
            try await CallOptions.$current.withValue(CallOptions(deadline: .seconds(seconds))) {
                try await server.fetch(key.description, from: source)
            }
        }
    }

    private func piece(of key: ObjectKey, on node: UInt16, at offset: Int) async throws(StorageError) -> [UInt8] {
        await withCheckedContinuation { turn in
            guard freePlaces > 0 else { return waiting.append(turn) }
            freePlaces -= 1
            turn.resume()
        }
        defer { if let next = waiting.popFirst() { next.resume() } else { freePlaces += 1 } }
        // No file is larger than 4 GiB (`limits.attachment_size`).
        return try await ask(node) { try await $0.piece(of: key.description, at: UInt32(clamping: offset)).bytes }
    }

    private func ask<Value: Sendable>(
        _ node: UInt16, _ question: @Sendable (PeerFileServer) async throws -> Value
    ) async throws(StorageError) -> Value {
        do {
            return try await question(try system.handle(at: PeerFileServer.address(of: node)))
        } catch {
            throw .unavailable("node \(node): \(error)")
        }
    }

    private actor Reader: ObjectReader {
        private let key: ObjectKey
        private let node: UInt16
        private let files: PeerFiles
        private var range: Range<Int>

        init(_ key: ObjectKey, on node: UInt16, range: Range<Int>, files: PeerFiles) {
            self.key = key
            self.node = node
            self.range = range
            self.files = files
        }

        func next() async throws(StorageError) -> ByteBuffer? {
            guard !range.isEmpty else { return nil }
            let bytes = try await files.piece(of: key, on: node, at: range.lowerBound).prefix(range.count)
            guard !bytes.isEmpty else { throw .unavailable("the file was removed meanwhile") }
            range = range.dropFirst(bytes.count)
            return ByteBuffer(bytes: bytes)
        }
    }
}
