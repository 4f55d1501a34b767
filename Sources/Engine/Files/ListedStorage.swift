/// A storage that can name all its objects.
public protocol ListedStorage: ObjectStorage {
    /// Calls `body` with the keys, about a thousand at a time. An object that exists throughout is named once.
    func list(_ body: ([ObjectKey]) async throws -> Void) async throws
}

extension DirectoryStorage: ListedStorage {}
extension S3Storage: ListedStorage {}
