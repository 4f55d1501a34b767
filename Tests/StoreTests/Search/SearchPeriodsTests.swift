import FluxCore
import Testing

@testable import FluxStore

struct SearchPeriodsTests {
    private static let now = MessageID(0x1612_3456_789A_BCDE)
    private static let ids = [
        1, 1 << 47, now.rawValue - 1 << 57, now.rawValue - 1 << 49, now.rawValue, now.rawValue + 1 << 58, 1 << 63 - 2,
    ].map { MessageID($0) }

    @Test(arguments: [false, true], [0, 1, 400])
    func roundsCoverEachIDOnceAndInOrder(isAscending: Bool, found: Int) {
        let bounds = [MessageID(0), .maximum] + Self.ids
        for (after, before) in bounds.flatMap({ after in bounds.map { (after, $0) } }) {
            var periods = SearchPeriods(
                after: after, before: before, isAscending: isAscending, start: Self.ids[3], now: Self.now)
            var seen: [MessageID] = []
            while let round = periods.next(progress: Double(found) / 1_001) {
                let inside = Self.ids.filter { round.ids.contains($0.rawValue) }
                seen += isAscending ? inside : inside.reversed()
                guard let tags = round.tags?.split(separator: "|") else { continue }
                #expect(tags.count < 110)
                for id in inside + [MessageID(round.ids.lowerBound), MessageID(round.ids.upperBound)] {
                    let own = SearchPeriods.tags(of: id)
                    #expect(tags.contains { own.contains(String($0)) || $0 == own[0].prefix(2) + ":*" })
                }
            }
            let wanted = Self.ids.filter { $0 > after && $0 < before }
            #expect(seen == (isAscending ? wanted : wanted.reversed()))
        }
    }
}
