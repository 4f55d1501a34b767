import FluxCore
import Testing

@testable import FluxStore

struct SearchScanTests {
    private static let now: UInt64 = 0x1612_3456_789A_BCDE
    private static let day: UInt64 = 86_400_000 << 22

    /// Entries at even distances, of which every `hitEvery`th is a hit.
    struct History: Sendable {
        let silentDays: UInt64
        let days: UInt64
        let count: UInt64
        let hitEvery: UInt64

        private var first: UInt64 { now - (silentDays + days) * day }
        private var distance: UInt64 { days * day / count }
        var hitCount: Int { Int((count + hitEvery - 1) / hitEvery) }

        /// One pass, and the entries that it has read in all rounds.
        func scan(from position: MessageID?, isAscending: Bool, listing listed: Int) -> (SearchScan.Result, cost: Int) {
            let periods = SearchPeriods(
                after: isAscending ? position ?? MessageID(0) : MessageID(0),
                before: isAscending ? .maximum : position ?? .maximum, isAscending: isAscending,
                start: MessageID(isAscending ? now - 3_000 * day : now), now: MessageID(now))
            var scan = SearchScan(periods, listing: listed, counting: max(listed, 1_000) + 1, hasMisses: hitEvery > 1)
            var cost = 0
            while let step = scan.next() {
                func below(_ id: UInt64) -> UInt64 { id > first ? min(count, (id - first - 1) / distance + 1) : 0 }
                let low = below(step.round.ids.lowerBound)
                let high = min(below(step.round.ids.upperBound + 1), low + UInt64(step.cap ?? Int(count)))
                let hits = (high + hitEvery - 1) / hitEvery - (low + hitEvery - 1) / hitEvery
                scan.add(SearchScan.Result(count: Int(hits), read: Int(high - low)), of: step)
                cost += Int(high - low)
            }
            return (scan.found, cost)
        }
    }

    private static func histories(hitEvery: UInt64) -> [History] {
        [0, 30, 700, 2_000].flatMap { silentDays in
            [(900, 500), (900, 30_000), (900, 1_000_000), (60, 100_000)].map {
                History(silentDays: silentDays, days: $0, count: $1, hitEvery: hitEvery)
            }
        }
    }

    @Test(arguments: [false, true])
    func continuingFindsEachHitOnceAtABoundedCost(isAscending: Bool) {
        for history in Self.histories(hitEvery: 5_000) {
            var (position, hits): (MessageID?, Int) = (nil, 0)
            for _ in 0..<1_000 {
                let (found, cost) = history.scan(from: position, isAscending: isAscending, listing: 25)
                #expect(
                    cost < 30 * SearchScan.budgetWithMisses && found.isComplete == (found.position == nil), "\(history)"
                )
                (position, hits) = (found.position, hits + found.count)
                if position == nil { break }
            }
            #expect(position == nil && hits == history.hitCount, "\(history)")
        }
    }

    @Test(arguments: [false, true], [25, 6_000, 10_000])
    func withoutMissesEveryPageIsReached(isAscending: Bool, listed: Int) {
        for history in Self.histories(hitEvery: 1) {
            let (found, _) = history.scan(from: nil, isAscending: isAscending, listing: listed)
            #expect(found.isComplete ? found.count == history.hitCount : found.count > listed, "\(history)")
        }
    }

    @Test func aHistoryThatWasBusierOnceIsReadInOneRound() {
        let history = History(silentDays: 100, days: 1_700, count: 9_000, hitEvery: 5_000)
        let (found, cost) = history.scan(from: nil, isAscending: false, listing: 25)
        #expect(found.isComplete && found.count == history.hitCount && cost == 9_000)
    }

    @Test func aSteadyHistoryCostsLittleMoreThanTheBudget() {
        for count: UInt64 in [100_000, 1_000_000] {
            let history = History(silentDays: 0, days: 1_800, count: count, hitEvery: 5_000)
            #expect(history.scan(from: nil, isAscending: false, listing: 25).cost < SearchScan.budgetWithMisses * 3 / 2)
        }
    }
}
