import FluxCore
import Testing

@Suite struct GenerationCacheTests {
    @Test func keepsWhatIsAskedForWithinItsBound() {
        var cache = GenerationCache<Int, Int>(generationLimit: 10)
        for key in 0..<1000 {
            cache.insert(key, for: key)
            #expect(cache.find(0) == 0)
            #expect(cache.find(key) == key)
            #expect(cache.count <= 20)
        }
        #expect(cache.find(500) == nil)
        cache.remove(0)
        #expect(cache.find(0) == nil)
    }

    @Test func anEntryExpiresAndOutlivesNoJumpBack() {
        let start = Timestamp(milliseconds: 1_000_000)
        var cache = GenerationCache<Int, Int>(generationLimit: 1)
        cache.insert(1, for: 1, lifetime: .seconds(5), from: start)
        // The next entry makes it old, which must not renew it.
        cache.insert(2, for: 2)
        let found = [5, 4, -1, -2].map { cache.find(1, at: start.adding(seconds: $0)) }
        #expect(found == [nil, 1, 1, nil])
        cache.removeAll { $0 == 2 }
        #expect(cache.count == 1 && cache.find(2) == nil)
    }

    @Test func thoseWhoMissTogetherShareOneLoad() async {
        actor Owner {
            let loads = SharedLoads<String, Int>()
            var count = 0

            func load(_ keys: [String]) async -> [Int] {
                let tasks = keys.map { key in
                    loads.task(for: key, on: self) {
                        self.count += 1
                        return self.count
                    }
                }
                var values: [Int] = []
                for task in tasks { values.append(await task.value) }
                return values
            }
        }
        let owner = Owner()
        let first = await owner.load(["a", "b", "a"])
        #expect(first[0] == first[2] && Set(first) == [1, 2])
        #expect(await owner.load(["a"]) == [3])
    }
}
