import FluxCore
import Testing

@Suite struct BackoffTests {
    private let backoff = Backoff(first: .seconds(2), longest: .seconds(30))

    @Test func delaysDoubleUpToTheLimit() {
        let delays = [0, 1, 2, 3, 4, 5, 64, Int.max].map { backoff.delay(after: $0).wholeMilliseconds }
        #expect(delays == [2_000, 2_000, 4_000, 8_000, 16_000, 30_000, 30_000, 30_000])
    }

    @Test func jitterTakesOffAtMostHalf() {
        let delays = [0, 0.5, 1].map { backoff.delay(after: 2, jitter: $0).wholeMilliseconds }
        #expect(delays == [2_000, 3_000, 4_000])
    }
}
