import FluxCore
import Foundation
import NIOCore

/// Where files are kept: a directory or an S3-compatible service.
///
/// Objects never change: a key is written once, and written again only with the same bytes. A put that has returned
/// survives a crash of the node.
public protocol ObjectStorage: Sendable {
    /// Keeps content under a key.
    func put(_ content: UploadedContent, at key: ObjectKey, contentType: String) async throws(StorageError)

    /// Keeps several objects, for less than a put of each. After a failure, any of them may be there.
    func put(_ objects: [NewObject]) async throws(StorageError)

    /// Opens an object for reading, from `range` or whole; nil if there is none. Throws `unsatisfiable` for a range that
    /// lies outside.
    func open(_ key: ObjectKey, range: RequestedRange?) async throws(StorageError) -> OpenObject?

    /// Forgets an object. One that is not there is no error.
    func delete(_ key: ObjectKey) async throws(StorageError)

    /// Whether every node of a cluster is certain to have the same objects here.
    var isShared: Bool { get }

    /// How long a file is kept after its owner has deleted it. `open` does not find it meanwhile.
    var eraseDelay: Duration { get }

    /// The directory in which this node has its objects, if it has one.
    var directory: DirectoryStorage? { get }
}

extension ObjectStorage {
    public var eraseDelay: Duration { .zero }
    public var directory: DirectoryStorage? { nil }

    public func put(_ objects: [NewObject]) async throws(StorageError) { try await putEach(objects) }

    func putEach(_ objects: [NewObject]) async throws(StorageError) {
        try await objects.forEachConcurrently { try await put($0.content, at: $0.key, contentType: $0.contentType) }
    }
}

/// An object that is yet to be stored.
public struct NewObject: Sendable {
    package let content: UploadedContent
    package let key: ObjectKey
    package let contentType: String
    /// What the table `files` calls it. Empty if it gets no row there.
    package let name: String

    package init(_ content: UploadedContent, at key: ObjectKey, contentType: String, name: String = "") {
        (self.content, self.key, self.contentType, self.name) = (content, key, contentType, name)
    }
}

extension Array where Element: Sendable {
    /// Runs `work` for eight at a time. None runs any more when it has returned or thrown.
    func forEachConcurrently(_ work: @escaping @Sendable (Element) async throws -> Void) async throws(StorageError) {
        do {
            try await withThrowingTaskGroup(of: Void.self) { group in
                for (index, element) in enumerated() {
                    if index >= 8 { try await group.next() }
                    group.addTask { try await work(element) }
                }
                try await group.waitForAll()
            }
        } catch {
            throw StorageError(error)
        }
    }
}

/// Gives the reason while an object may not be deleted.
public typealias DeletionRefusal = @Sendable (ObjectKey) -> String?

/// Why a storage could not do what it was asked.
public enum StorageError: Error, Sendable, Hashable {
    /// It does not answer, or failed; it may work later.
    case unavailable(String)
    /// It refused: wrong credentials, no such bucket.
    case refused(String)
    /// The disk has no room beside its reserve.
    case full
    /// The range lies outside of the object, which has so many bytes.
    case unsatisfiable(size: Int)

    init(_ error: any Error) {
        switch error {
        case let error as StorageError: self = error
        case let error as PosixError where error.isFullDisk: self = .full
        case let error as PosixError where error.code == EACCES: self = .refused(error.description)
        default: self = .unavailable(String(describing: error))
        }
    }
}

/// The name of an object: segments of lower-case letters, digits, `-` and `_`, so that it is a path in every storage and
/// needs no escaping in any.
public struct ObjectKey: Hashable, Sendable, CustomStringConvertible {
    /// The segments, none of them empty.
    public let segments: [String]

    /// Makes a key; nil if a segment is empty or has a byte that none may have.
    public init?(_ segments: [String]) {
        let isValid = segments.allSatisfy { segment in
            !segment.isEmpty && segment.utf8.allSatisfy { $0.isLowercaseOrDigit || $0.isOne(of: "-_") }
        }
        guard isValid, !segments.isEmpty else { return nil }
        self.segments = segments
    }

    /// Reads a key from its description.
    public init?(path: String) { self.init(path.split(separator: "/").map(String.init)) }

    /// The segments with `/` between them.
    public var description: String { segments.joined(separator: "/") }
}

/// An object that is being read.
public struct OpenObject: Sendable {
    /// Bytes of the whole object.
    public let size: Int
    /// The bytes that the reader gives.
    public let range: Range<Int>
    /// Gives them.
    public let reader: any ObjectReader
    /// The same bytes, if they are in a file of this node.
    package internal(set) var slice: FileSlice?

    /// Makes an open object.
    public init(size: Int, range: Range<Int>, reader: any ObjectReader) {
        self.size = size
        self.range = range
        self.reader = reader
    }
}

/// Gives the bytes of an object piece by piece, as fast as they are asked for. For one task at a time.
public protocol ObjectReader: Sendable {
    /// The next piece, nil after the last one.
    func next() async throws(StorageError) -> ByteBuffer?
}
