import FluxCluster
import FluxCore
import NIOConcurrencyHelpers
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// A channel changes hands, and one of two nodes hears of it late.
@Suite(.timeLimit(.minutes(5))) struct FormerOwnerTests {
    private struct Scene {
        let cluster: TestCluster
        let person: Caller
        let channel: ChannelID
        let slot: Slot
        /// The channel's first owner.
        let owner: TestNode
        let other: TestNode

        /// Returns when the loops have passed on what was posted to them: a call takes fewer hops than this.
        func flush() async {
            for _ in 0..<4 { for node in cluster.nodes { _ = await node.system.actorCount() } }
        }
    }

    private func run(_ test: (Scene) async throws -> Void) async throws {
        try await TestCluster.run(nodes: 2) { cluster in
            let person = try await cluster.nodes[0].person("person")
            let guild = try await cluster.nodes[0].guild(of: person)
            let slot = Slot(of: guild.id)
            let owner = try cluster.owner(of: slot)
            try await test(
                Scene(
                    cluster: cluster, person: person, channel: guild.channel, slot: slot, owner: cluster.nodes[owner],
                    other: cluster.nodes[1 - owner]))
        }
    }

    /// The reader's session may have begun behind events of the next owner, so an answer without them leaves a gap (I6).
    @Test(arguments: [false, true]) func readsGoToTheNextOwner(isLog: Bool) async throws {
        try await run { scene in
            let (owner, channel, person) = (scene.owner, scene.channel, scene.person)
            try await owner.say("one", in: channel, as: person)
            try await scene.other.acquire([scene.slot])
            // The log is read before the next owner has stored anything, so Postgres's rows do not give the change away.
            if !isLog { try await scene.other.say("two", in: channel, as: person) }
            let (queries, isAnswered) = (owner.database.callCount, NIOLockedValueBox(false))
            let reading = Task {
                defer { isAnswered.withLockedValue { $0 = true } }
                return try await owner.act(
                    isLog ? .events(after: 1, limit: 10, epoch: nil) : .history(.newest, limit: 10), in: channel,
                    as: person)
            }
            while owner.database.callCount == queries, !isAnswered.withLockedValue(\.self) {
                try await Task.sleep(for: .milliseconds(5))
            }
            scene.cluster.tellOthers(of: [scene.slot], ownedBy: scene.other)
            let answer = try await reading.value
            if isLog {
                #expect(answer["epoch"]?.intValue == Int(scene.other.system.assignment(of: scene.slot).epoch))
            } else {
                #expect(answer.arrayValue?.map { $0["content"]?.stringValue } == ["two", "one"])
            }
        }
    }

    /// The owner turns one send away, and has the slot again when the next one comes (protocol 10.2).
    @Test func sendsKeepTheirOrderWhenTheOwnerGetsTheSlotBack() async throws {
        try await run { scene in
            let (owner, edge, slot) = (scene.owner, scene.other, scene.slot)
            let client = try await edge.connect(scene.person)
            client.send("one", to: scene.channel, nonce: "1")
            await client.until { _, acknowledgements, _ in acknowledgements.count == 1 }

            scene.cluster.network.drop(from: owner.id, to: edge.id)
            await owner.system.lost(try await edge.takeLeases([slot]))
            client.send("two", to: scene.channel, nonce: "2")
            await scene.flush()
            try await owner.acquire([slot])
            client.send("three", to: scene.channel, nonce: "3")
            await scene.flush()
            scene.cluster.network.cut(owner.id, edge.id)
            scene.cluster.network.heal(owner.id, edge.id)

            await client.until { _, acknowledgements, _ in acknowledgements.count == 3 }
            #expect(client.acknowledgements.map { $0["nonce"]?.stringValue } == ["1", "2", "3"])
            #expect(client.acknowledgements.map { $0["seq"]?.intValue } == [1, 2, 3])
        }
    }
}
