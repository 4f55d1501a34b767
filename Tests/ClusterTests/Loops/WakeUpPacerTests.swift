import NIOCore
import Testing

@testable import FluxCluster

@Suite struct WakeUpPacerTests {
    private func at(_ milliseconds: Int64) -> NIODeadline { .uptimeNanoseconds(0) + .milliseconds(milliseconds) }

    @Test func neitherABurstNorASlowStreamWaits() {
        var pacer = WakeUpPacer()
        pacer.add(Int(WakeUpPacer.burst) - 1, at: at(1_000))
        for time in stride(from: 1_000 as Int64, to: 5_000, by: 4) {
            pacer.add(1, at: at(time))
            #expect(pacer.nextPoll(after: at(time)) == nil)
        }
    }

    @Test func aFastStreamIsPolledOnACommonBeat() {
        var pacer = WakeUpPacer()
        for time in 1_000...1_099 as ClosedRange<Int64> { pacer.add(1, at: at(time)) }
        #expect([1_099, 1_103, 1_104].map { pacer.nextPoll(after: at($0)) } == [at(1_104), at(1_104), at(1_112)])
    }

    @Test func pollingEndsSoonAfterAnyFlood() {
        var pacer = WakeUpPacer()
        pacer.add(1_000_000, at: at(1_000))
        #expect(pacer.nextPoll(after: at(1_000)) != nil)
        #expect(pacer.nextPoll(after: at(1_064)) == nil)
    }
}
