import Foundation
import NIOCore
import Testing

@testable import FluxFiles

@Suite struct DirectoryStorageTests {
    @Test func itKeepsTheContract() async throws {
        let directory = try TestDirectory()
        try await StorageContract.check(DirectoryStorage(root: directory.path))
        // Nothing half written is left.
        #expect(!directory.files.contains { $0.hasPrefix(".arriving/") })
    }

    @Test func aCrashLeavesNoHalfObject() async throws {
        let directory = try TestDirectory()
        _ = try DirectoryStorage(root: directory.path)
        try FileManager.default.createDirectory(atPath: directory.path + "/.writing", withIntermediateDirectories: true)
        for path in [".arriving/half", ".arriving/old", ".writing/old"].map({ directory.path + "/" + $0 }) {
            try PosixFile(creating: path).write(ByteBuffer(string: "ab"), at: 0)
            if path.hasSuffix("old") {
                try FileManager.default.setAttributes(
                    [.modificationDate: Date(timeIntervalSinceNow: -100_000)], ofItemAtPath: path)
            }
        }
        let storage = try DirectoryStorage(root: directory.path)
        // Another node that has the same directory may be writing it.
        #expect(directory.files == [".arriving/half"])
        let key = try #require(ObjectKey(["a", "b"]))
        try await storage.put(UploadedContent(ByteBuffer(string: "kept")), at: key, contentType: "a/b")
        let again = try DirectoryStorage(root: directory.path)
        #expect(try await StorageContract.read(again, key, nil) == Array("kept".utf8))
    }

    @Test func emptyDirectoriesGoAndNeighboursStay() async throws {
        let directory = try TestDirectory()
        let storage = try DirectoryStorage(root: directory.path)
        // Each keeps making and removing what the others' files lie beside.
        try await withThrowingTaskGroup(of: Void.self) { group in
            for number in 0..<4 {
                group.addTask {
                    let key = try #require(ObjectKey(["a", "b", "\(number % 2)", "\(number)"]))
                    for _ in 0..<100 {
                        try await storage.put(
                            UploadedContent(ByteBuffer(string: "\(number)")), at: key, contentType: "a/b")
                        #expect(try await StorageContract.read(storage, key, nil) == Array("\(number)".utf8))
                        try await storage.delete(key)
                    }
                }
            }
            try await group.waitForAll()
        }
        #expect(try FileManager.default.subpathsOfDirectory(atPath: directory.path).sorted() == [".arriving", "a"])
    }

    @Test func spooledFilesArePutWhole() async throws {
        let directory = try TestDirectory()
        let storage = try DirectoryStorage(root: directory.path + "/files")
        let spool = try UploadSpool(directory: directory.path + "/uploads", memoryBytes: 10)
        var writer = try spool.begin()
        for number in 0..<100 { try await writer.append(ByteBuffer(string: "line \(number)\n")) }
        let content = try await writer.finish()
        let key = try #require(ObjectKey(["a"]))
        try await storage.put(content, at: key, contentType: "text/plain")
        let expected = (0..<100).map { "line \($0)\n" }.joined()
        #expect(try await StorageContract.read(storage, key, nil) == Array(expected.utf8))
    }

    @Test func onlyOneWriterAppendsToAChunkAndOnlyAtItsEnd() async throws {
        let directory = try TestDirectory()
        let storage = try DirectoryStorage(root: directory.path + "/files")
        let spool = try UploadSpool(directory: directory.path + "/uploads")
        let (first, second) = (
            try #require(ObjectKey.chunk(.init(1), range: 0..<3)), try #require(ObjectKey.chunk(.init(2), range: 3..<5))
        )
        try await storage.put(UploadedContent(ByteBuffer(string: "abc")), at: first, contentType: "a/b")
        var writer = try spool.begin(appendingAt: try await storage.fileForChunk(after: first))
        #expect(try await storage.fileForChunk(after: first) == nil)
        try await writer.append(ByteBuffer(string: "de"))
        let chunk = try await writer.finish()
        #expect(try await storage.fileForChunk(after: first) == nil)
        try await storage.put(chunk, at: second, contentType: "a/b")
        #expect(try await StorageContract.read(storage, first, nil) == Array("abc".utf8))
        #expect(try await StorageContract.read(storage, second, .last(1)) == Array("e".utf8))
        #expect(try await storage.upload(endingWith: first) == nil)
        #expect(try await storage.upload(endingWith: second)?.read(0..<9) == ByteBuffer(string: "abcde"))
    }

    @Test func keysCannotLeaveTheDirectory() {
        for segments in [[".."], ["a", "."], ["a/b"], [""], [], ["A"], ["a\u{0}"], ["é"], ["a.b"]] {
            #expect(ObjectKey(segments) == nil)
        }
        #expect(ObjectKey(["a-b_0", "1"])?.description == "a-b_0/1")
    }

    @Test func aStorageThatCannotWriteSaysSo() async throws {
        let directory = try TestDirectory()
        let storage = try DirectoryStorage(root: directory.path)
        try FileManager.default.removeItem(atPath: directory.path + "/.arriving")
        let key = try #require(ObjectKey(["a"]))
        await #expect(throws: StorageError.self) {
            try await storage.put(UploadedContent(ByteBuffer(string: "x")), at: key, contentType: "a/b")
        }
        #expect(directory.files.isEmpty)
    }
}
