import FluxCluster
import FluxCore
import Testing

@testable import FluxCommands
@testable import FluxRealtime

@Suite struct SendQueueTests {
    private let rule = SendBatching()

    /// Plays sends at these milliseconds. - Returns: each batch, as its time and the numbers of its sends.
    private func batches(of times: [UInt64]) -> [(time: UInt64, sends: [Int])] {
        var queue = SendQueue<Int>()
        var timers: [UInt64] = []
        var batches: [(time: UInt64, sends: [Int])] = []
        for (send, now) in (times + [.max]).enumerated() {
            while let due = timers.first, due <= now { batches.append((timers.removeFirst(), queue.takeDue(rule))) }
            guard now != .max else { break }
            switch queue.add(send, at: now, rule) {
            case .accept: batches.append((now, [send]))
            case .wait(let delay): timers.append(now + delay)
            case .joined: break
            case .full: batches.append((now, queue.take()))
            }
        }
        #expect(batches.flatMap(\.sends) == Array(times.indices))
        #expect(batches.allSatisfy { batch in batch.sends.allSatisfy { batch.time <= times[$0] + rule.interval } })
        return batches.filter { !$0.sends.isEmpty }
    }

    @Test func aChannelThatIsNotBusyAcceptsEachSendAtOnce() {
        let burst = Array(repeating: 5 as UInt64, count: Int(rule.burst))
        let times = burst + (1...100).map { 5 + $0 * rule.interval } + burst.map { $0 + 10_000 }
        #expect(batches(of: times).map(\.time) == times)
    }

    @Test func aBusyChannelAcceptsOneBatchInEachInterval() {
        let times = batches(of: (0..<500).map { $0 * 2 }).map(\.time).dropFirst(Int(rule.burst))
        #expect(Set(zip(times, times.dropFirst()).map { $1 - $0 }) == [rule.interval])
    }

    @Test func aSenderThatAwaitsEachResponseGetsTwoInEachInterval() {
        var queue = SendQueue<Int>()
        var now: UInt64 = 0
        for send in 0..<Int(rule.burst) + 100 {
            guard case .wait(let delay) = queue.add(send, at: now, rule) else { continue }
            now += delay
            #expect(queue.takeDue(rule) == [send])
        }
        #expect(now == 50 * rule.interval)
    }

    @Test func aFloodMakesFullBatchesAndIsSoonForgotten() {
        let later = 100 + (rule.burst + 1) * rule.interval
        let all = batches(of: (0..<5000).map { $0 / 50 } + [later])
        #expect(all.map(\.sends.count).max() == rule.maximumCount)
        #expect(all.last?.time == later)
    }

    @Test func aQueuedSendIsCheckedWhenItsBatchIsAccepted() async throws {
        var rule = SendBatching()
        (rule.minimumOnline, rule.burst, rule.maximumCount, rule.interval) = (0, 1, 2, 3_600_000)
        try await TestCluster.run(nodes: 1, batching: rule) { cluster in
            let node = cluster.nodes[0]
            let owner = try await node.person("owner")
            let guild = try await node.guild(of: owner)
            let member = try await node.member("member", of: guild, by: owner)
            let (reader, writer) = (try await node.connect(owner), try await node.connect(member))
            try await node.say("first", in: guild.channel, as: owner)
            writer.send("late", to: guild.channel, nonce: "1")
            try await eventually("the send is queued") { await Self.hasQueuedSends(in: guild.id, on: node) }
            try await node.act(.kick(member.userID), in: guild.id, as: owner)
            #expect(writer.acknowledgements.isEmpty)

            try await node.say("last", in: guild.channel, as: owner)
            await writer.until { _, acknowledgements, _ in !acknowledgements.isEmpty }
            #expect(writer.acknowledgements.first?["error"] != nil)
            await reader.until { dispatches, _, _ in dispatches.contains { $0.body["content"] == "last" } }
            #expect(reader.contents(of: guild.channel).filter { !$0.isEmpty } == ["first", "last"])
        }
    }

    private static func hasQueuedSends(in guild: GuildID, on node: TestNode) async -> Bool {
        let slot = Slot(of: guild)
        return await withCheckedContinuation { continuation in
            node.mesh.post(to: node.mesh.index(of: slot)) {
                let channels = node.system.active(in: slot).compactMap { $0 as? ChannelActor }
                continuation.resume(returning: channels.contains { $0.assumeIsolated { !$0.sendQueue.isEmpty } })
            }
        }
    }
}
