import FluxCore
import Testing

@testable import FluxAPI

@Suite struct PageCacheTests {
    private let now = ContinuousClock.now

    private func entry(reading: Int) -> PageCache.Entry {
        .init(
            page: .missing, subjects: [Snowflake(7)], reading: reading, newestMessage: MessageID(5),
            expiry: now + .seconds(1))
    }

    private func has(_ cache: inout PageCache, _ path: PagePath = .robots, newest: UInt64 = 5, after seconds: Int = 0)
        -> Bool
    {
        cache.page(at: path, newestMessage: MessageID(newest), now: now + .seconds(seconds)) != nil
    }

    @Test func aChangeDuringTheLoadOutdatesThePage() {
        var cache = PageCache()
        let before = cache.reading
        cache.note(changed: [Snowflake(7)])
        cache.insert(entry(reading: before), at: .robots)
        #expect(!has(&cache))
        cache.insert(entry(reading: cache.reading), at: .robots)
        cache.note(changed: [Snowflake(8)])
        #expect([has(&cache), has(&cache, newest: 6), has(&cache, after: 1)] == [true, false, false])
        cache.note(changed: nil)
        #expect(!has(&cache))
    }

    @Test func itKeepsToItsSizeAndKeepsWhatIsRead() {
        var cache = PageCache(bytes: 100_000)
        cache.insert(entry(reading: 0), at: .robots)
        let paths = (1...1_000).map { PagePath.feed(ChannelID($0)) }
        for path in paths {
            cache.insert(entry(reading: 0), at: path)
            #expect(has(&cache))
        }
        #expect(paths.count { has(&cache, $0) } < 50)
    }
}
