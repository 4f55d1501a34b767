import Distributed
import FluxCluster
import FluxCore
import FluxFiles
import FluxStore
import NIOCore

/// Lets other nodes read this node's files, piece by piece, and ask it to copy theirs. Each node has one, under its number.
distributed actor PeerFileServer: KeyedActor {
    typealias ActorSystem = ClusterActorSystem

    /// Pieces share their link with calls and gossip, so they are small.
    static let pieceBytes = 128 << 10

    private static let kind = ActorKind(rawValue: 6)

    nonisolated var unownedExecutor: UnownedSerialExecutor { actorSystem.unownedExecutor(for: id) }

    private let copier: FileCopier

    private var storage: any ObjectStorage { copier.storage.own }

    private init(_ copier: FileCopier, system: ClusterActorSystem) {
        actorSystem = system
        self.copier = copier
    }

    static func register(_ copier: FileCopier, in system: ClusterActorSystem) {
        system.register(kind, node: { UInt16(exactly: $0).flatMap(NodeID.init) })
        system.register(kind) { _, _, _ in PeerFileServer(copier, system: system) }
        system.register("size", number: 60) { (shelf: PeerFileServer, arguments) in
            try await shelf.size(of: arguments.next())
        }
        system.register("piece", number: 61) { (shelf: PeerFileServer, arguments) in
            try await shelf.piece(of: arguments.next(), at: arguments.next())
        }
        system.register("fetch", number: 62) { (shelf: PeerFileServer, arguments) in
            try await shelf.fetch(arguments.next(), from: arguments.next())
        }
    }

    static func address(of node: UInt16) -> ActorAddress { ActorAddress(kind: kind, key: Snowflake(UInt64(node))) }

    /// Copies a file that another node has offered. False if the storage is full or refuses; after other failures it may still come.
    distributed func fetch(_ path: String, from source: UInt32) async throws -> Bool {
        do {
            return try await copier.complete(
                FileCopies.Copy(source: UInt16(clamping: source), key: path), isSourceLiving: true)
        } catch StorageError.full, StorageError.refused {
            return false
        }
    }

    /// The bytes of a file; nil if it is not here.
    distributed func size(of path: String) async throws -> Int? {
        guard let key = ObjectKey(path: path) else { return nil }
        return try await storage.open(key, range: nil)?.size
    }

    /// The piece of a file that begins at an offset; empty if the file is not here.
    distributed func piece(of path: String, at offset: UInt32) async throws -> FilePiece {
        var piece = FilePiece(bytes: [])
        let range = RequestedRange.from(Int(offset), through: Int(offset) + Self.pieceBytes - 1)
        guard let key = ObjectKey(path: path), let object = try await storage.open(key, range: range) else {
            return piece
        }
        while let bytes = try await object.reader.next() { piece.bytes += Array(buffer: bytes) }
        return piece
    }
}

/// Bytes of a file on their way to another node.
struct FilePiece: WireStruct {
    var bytes: [UInt8]
}
