import Foundation

/// A new directory that goes with its owner.
final class TestDirectory: Sendable {
    let path: String

    init() throws {
        path = FileManager.default.temporaryDirectory.path + "/flux-api-\(UUID().uuidString)"
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
    }

    deinit { try? FileManager.default.removeItem(atPath: path) }

    /// The files below, without directories, as paths from here.
    var files: [String] {
        (FileManager.default.enumerator(atPath: path)?.compactMap { $0 as? String } ?? []).filter { name in
            var isDirectory: ObjCBool = false
            return FileManager.default.fileExists(atPath: path + "/" + name, isDirectory: &isDirectory)
                && !isDirectory.boolValue
        }.sorted()
    }

    /// An upload's file goes with its last reference, which a pool's thread may hold for a moment after its work.
    func becomesEmpty() async throws -> Bool {
        let end = ContinuousClock.now + .seconds(30)
        while !files.isEmpty, .now < end { try await Task.sleep(for: .milliseconds(5)) }
        return files.isEmpty
    }
}
