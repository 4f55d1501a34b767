import FluxCore
import Foundation
import NIOConcurrencyHelpers
import Testing

@testable import FluxAPI
@testable import FluxFiles

@Suite struct ImageCacheTests {
    private static func entry(_ source: Int, _ variant: Int = 0, expires: Int = 100) -> ImageCacheIndex.Entry {
        .init(source: "ab\(source)", variant: "v\(variant)", expires: expires, size: 100 << 10)
    }

    @Test func theLeastRecentlyUsedGoFirst() {
        var index = ImageCacheIndex(bytes: 1_000 << 10)
        for source in 0..<10 { #expect(index.insert(Self.entry(source)) == []) }
        #expect(index.find("ab0", "v0", at: 99) == Self.entry(0))
        #expect(index.insert(Self.entry(10)) == [Self.entry(1), Self.entry(2)])
        #expect(index.bytes == 900 << 10)
        #expect(index.find("ab0", "v0", at: 100) == nil)
        #expect(index.insert(Self.entry(0, expires: 200)) == [Self.entry(0)])
        #expect(index.expired(at: 100).count == 8)
        #expect(Self.entry(3).key.flatMap(ImageCacheIndex.Entry.init) == Self.entry(3))
    }

    @Test func onePictureCannotPushOthersOut() {
        var index = ImageCacheIndex(bytes: 2_000 << 10)
        _ = index.insert(Self.entry(0))
        for variant in 0..<100 { _ = index.insert(Self.entry(1, variant)) }
        #expect(index.entries(of: "ab1").count == ImageCacheIndex.variantLimit)
        #expect(index.entries(of: "ab0") == [Self.entry(0)])
    }

    @Test func aCopyOutlivesItsNodeButNotItsOriginal() async throws {
        let directory = try TestDirectory()
        let original = try #require(ObjectKey(["emojis", "1"]))
        let key = ImageCache.Key(original.description, variant: "small")
        let first = ImageCache(try DirectoryStorage(root: directory.path), bytes: 1 << 20)
        #expect(try await first.open(key, lifetime: .seconds(3_600)) { [1, 2, 3] }.size == 3)
        let second = ImageCache(try DirectoryStorage(root: directory.path), bytes: 1 << 20)
        #expect(try await second.open(key, lifetime: .seconds(3_600)) { [] }.size == 3)
        try await second.removeCopies(of: original)
        #expect(directory.files.isEmpty)

        // The original is deleted while its copy is being made.
        let isThere = NIOLockedValueBox(true)
        await #expect(throws: APIError.notFound) {
            try await second.open(key, lifetime: .seconds(3_600)) {
                guard isThere.withLockedValue(\.self) else { throw APIError.notFound }
                isThere.withLockedValue { $0 = false }
                try await second.removeCopies(of: original)
                return [1]
            }
        }
        #expect(directory.files.isEmpty)
    }

    @Test func ownersTakeTurnsAndTooMuchIsRefused() async throws {
        let queue = FairQueue<String>(running: 1, runningPerOwner: 1, waitingPerOwner: 3, wait: .seconds(3_600))
        let served = NIOLockedValueBox("")
        let waiting = try await queue.run(for: "first") {
            var tasks: [Task<Void, any Error>] = []
            for owner in ["a", "a", "a", "b"] {
                tasks.append(Task { try await queue.run(for: owner) { served.withLockedValue { $0 += owner } } })
                while await queue.waitingCount < tasks.count { await Task.yield() }
            }
            await #expect(throws: APIError.serviceUnavailable) { try await queue.run(for: "a") {} }
            return tasks
        }
        for task in waiting { try await task.value }
        #expect(served.withLockedValue(\.self) == "abaa")
    }
}
