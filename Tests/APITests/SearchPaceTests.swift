import Testing

@testable import FluxAPI

struct SearchPaceTests {
    private let work = Duration.milliseconds(50)

    @Test func nothingRestsWhileTheLanesAreHealthy() {
        let pace = SearchPace(lag: .seconds(2), commitWait: .milliseconds(8))
        #expect(pace.rest(afterNew: work) == .zero && pace.rest(afterOld: work) == .zero)
        #expect(pace.concurrency(processors: 16) == 1)
    }

    @Test func newMessagesGiveWayOnlyUntilTheyAreLate() {
        var pace = SearchPace(lag: .seconds(2), commitWait: .seconds(1))
        #expect(pace.rest(afterNew: work) > work)
        pace.lag = SearchPace.tolerableLag - .milliseconds(1)
        #expect(pace.rest(afterNew: work) == .milliseconds(1))
        pace.lag = .seconds(60)
        #expect(pace.rest(afterNew: work) == .zero && pace.rest(afterOld: work) > work)
        #expect([1, 8, 256].map(pace.concurrency) == [2, 4, 6])
    }
}
