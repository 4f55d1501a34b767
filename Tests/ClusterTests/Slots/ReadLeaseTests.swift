import FluxCore
import Testing

@testable import FluxCluster

@Suite struct ReadLeaseTests {
    private let slot = Slot(rawValue: 7)!
    private let other = Slot(rawValue: 8)!

    @Test func itRunsFromTheCheckAndAsksOnceForItsRenewal() {
        var lease = ReadLease()
        #expect(lease.use(slot, 1, at: .zero) == .check)
        lease.confirm([slot: 1], sentAt: .seconds(1))
        let uses = [1_000, 1_119, 1_120, 1_199, 1_200].map { lease.use(slot, 1, at: .milliseconds($0)) }
        #expect(uses == [.answer, .answer, .answerAndRenew, .answer, .check])
    }

    @Test func itCoversOnlyWhatTheLatestCheckFound() {
        var lease = ReadLease()
        lease.confirm([slot: 1, other: 1], sentAt: .zero)
        lease.confirm([slot: 3], sentAt: .milliseconds(20))
        lease.confirm([slot: 1, other: 1], sentAt: .milliseconds(10))
        let uses = [(slot, 3), (slot, 1), (other, 1)].map { lease.use($0, $1, at: .milliseconds(30)) }
        #expect(uses == [.answer, .check, .check])
    }

    @Test func theWaitOutlastsItWhenBothClocksAreOff() {
        #expect(ReadLease.duration / 0.9 < ReadLease.takeOverWait / 1.1)
    }
}
