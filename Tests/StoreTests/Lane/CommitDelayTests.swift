import FluxCore
import Testing

@testable import FluxStore

/// When a lane keeps new messages waiting for others.
struct CommitDelayTests {
    private let timeout = LaneLimits().commitDelay
    private let lane = LaneDriver(commitDelay: LaneLimits().commitDelay)

    init() { lane.reconnect([1: 1], generation: 2, batch: 0) }

    /// Commits so many messages without any wait.
    private func round(of senders: UInt64) throws {
        for id in 1...senders { try lane.create(id) }
        #expect(try lane.commit().count == senders)
        lane.now += .milliseconds(1)
        lane.committed()
        #expect(lane.next() == .wait(until: nil))
    }

    @Test(arguments: [1, 3, 50] as [UInt64])
    func sendersThatAwaitTheirResponsesDoNotWaitForTheTimeout(senders: UInt64) throws {
        for _ in 0..<10 { try round(of: senders) }
    }

    @Test func onlyTheFirstAndTheLastExpectedMessageWakeTheShell() throws {
        try round(of: 3)
        #expect(try lane.create(4))
        #expect(try lane.pause() == lane.now + timeout)
        #expect(try !lane.create(5))
        #expect(try lane.create(6))
        #expect(lane.next() == .commit(["m4", "m5", "m6"]))
    }

    @Test func aBurstIsForgottenAfterAPauseOrTwoCommits() throws {
        try round(of: 50)
        lane.now += timeout * 5
        for _ in 0..<3 { try round(of: 1) }
        try round(of: 50)
        for _ in 0..<2 {
            try lane.create(1)
            lane.now = try lane.pause()
            #expect(lane.next() == .commit(["m1"]))
            lane.committed()
        }
        try round(of: 1)
    }

    @Test(arguments: ["command", "hand-over", "close"])
    func theWaitEndsEarly(reason: String) throws {
        try round(of: 5)
        try lane.create(6)
        _ = try lane.pause()
        switch reason {
        case "command": #expect(try lane.statement(7))
        case "hand-over": #expect(lane.hasten(1))
        default: lane.close()
        }
        #expect(try lane.commit().first == "m6")
    }

    /// A message comes in every millisecond, and a commit takes two.
    @Test func independentSendersShareCommits() throws {
        for id in 1...UInt64(1000) {
            lane.now += .milliseconds(1)
            try lane.create(id)
            guard id.isMultiple(of: 2) else { continue }
            lane.committed()
            guard case .commit = lane.next(), let batch = lane.batch else { continue }
            #expect(lane.now - batch.oldest <= timeout + .milliseconds(1))
        }
        #expect(lane.statistics.committed > 8 * lane.statistics.batches)
    }
}
