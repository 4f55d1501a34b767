import FluxCluster
import FluxCore
import FluxStore
import FluxTestSupport
import NIOConcurrencyHelpers
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// A guild that cannot be had while a session opens comes to it when it can be had.
@Suite struct LateGuildTests {
    private func rename(_ table: String, to name: String, on node: TestNode) async throws {
        try await node.control.run(
            Statement(PreparedQuery("test.rename.\(table)", "ALTER TABLE \(table) RENAME TO \(name)")))
    }

    /// An owner that has lost the guild and does not know it yet knows nothing of who has joined since.
    @Test func whoIsRefusedByAnOwnerThatDoesNotKnowThemYetIsLetInLater() async throws {
        try await TestNode.run { node in
            let owner = try await node.person("owner")
            let guild = try await node.guild(of: owner)
            let member = try await node.person("member")
            let client = try await node.connect(member)
            let key = try #require(SessionKey(client.sessionID))
            // The session hears that its user has joined before the guild's owner does.
            await withCheckedContinuation { continuation in
                node.realtime.services.run(on: client.loop) { loop in
                    loop.sessions[key]?.joinGuild(guild.id)
                    continuation.resume()
                }
            }
            // It listens; and what the guild's owner is asked after that comes behind the session's question.
            try await eventually("the session listens") {
                await withCheckedContinuation { continuation in
                    node.realtime.services.run(onLoopOf: .guild(guild.id)) { loop in
                        continuation.resume(returning: loop.relays.hasSubscribers(.guild(guild.id)))
                    }
                }
            }
            _ = try await node.realtime.perform(
                GuildCommand(caller: owner, operation: .get(withCounts: false)), on: guild.id)
            try await node.join(member, guild, by: owner)
            try await node.say("hello", in: guild.channel, as: owner)
            await client.until { dispatches, _, _ in dispatches.contains { $0.kind == .guildCreate } }
            try await node.say("again", in: guild.channel, as: owner)
            await client.until { dispatches, _, _ in
                dispatches.contains { $0.kind == .messageCreate && $0.body["content"] == "again" }
            }
            #expect(client.count(.guildDelete) == 0 && client.count(.guildCreate) == 1)
        }
    }

    /// Runs something on the loop of a session.
    private func onSession<Value: Sendable>(
        of client: TestClient, at node: TestNode, _ body: @escaping @Sendable (RealtimeLoop, Session) -> Value
    ) async throws -> Value? {
        let key = try #require(SessionKey(client.sessionID))
        return await withCheckedContinuation { continuation in
            node.realtime.services.run(on: client.loop) { loop in
                continuation.resume(returning: loop.sessions[key].map { body(loop, $0) })
            }
        }
    }

    /// A guild, its owner, and a session of a member.
    private func guildWithMember(
        on node: TestNode
    ) async throws -> (owner: Caller, guild: (id: GuildID, channel: ChannelID), member: Caller, client: TestClient) {
        let owner = try await node.person("owner")
        let guild = try await node.guild(of: owner)
        let member = try await node.person("member")
        try await node.join(member, guild, by: owner)
        return (owner, guild, member, try await node.connect(member))
    }

    /// The session was opened with a guild as an owner knew it that had lost it. Its stream goes on with how the user was removed; that
    /// they have joined since was in READY already.
    @Test func whoIsAMemberStillGetsAGuildBackThatALaterOwnerSaysTheyWereRemovedFrom() async throws {
        try await TestNode.run { node in
            let (owner, guild, _, client) = try await guildWithMember(on: node)
            try await node.say("before", in: guild.channel, as: owner)
            await client.until { dispatches, _, _ in dispatches.contains { $0.kind == .messageCreate } }
            _ = try await onSession(of: client, at: node) { loop, session in
                let place = session.places.first { $0.key == .guild(guild.id) }
                guard let position = place?.position else { return }
                let removal = StreamEvent(
                    position: StreamPosition(epoch: position.epoch + 1, number: 1), kind: .guildDelete,
                    body: Array(#"{"id":"\#(guild.id)"}"#.utf8), audience: .nobody,
                    control: .memberRemoved(session.userID))
                loop.registry.deliver(removal, of: .guild(guild.id))
            }
            await client.until { dispatches, _, _ in dispatches.contains { $0.kind == .guildCreate } }
            try await node.say("after", in: guild.channel, as: owner)
            await client.until { dispatches, _, _ in dispatches.count { $0.kind == .messageCreate } == 2 }
            #expect(client.contents(of: guild.channel) == ["before", "after"])
            #expect(client.count(.guildDelete) == 1 && client.count(.guildCreate) == 1)
        }
    }

    @Test func whoIsNoMemberIsToldSoOnce() async throws {
        try await TestNode.run { node in
            let (owner, guild, member, client) = try await guildWithMember(on: node)
            _ = try await onSession(of: client, at: node) { _, session in
                session.subscriptions[.guild(guild.id)]?.snapshotEpoch = 0
            }
            _ = try await node.realtime.perform(
                GuildCommand(caller: owner, operation: .kick(member.userID)), on: guild.id)
            await client.until { dispatches, _, _ in dispatches.contains { $0.kind == .guildDelete } }
            // The guild was asked, or the user's own stream has said it: neither is told again.
            try await eventually("nothing is in doubt any more") {
                try await onSession(of: client, at: node) { _, session in
                    session.unconfirmedLosses.isEmpty && session.subscriptions[.guild(guild.id)] == nil
                } == true
            }
            let second = try await node.guild(of: owner)
            try await node.join(member, second, by: owner)
            await client.until { dispatches, _, _ in dispatches.contains { $0.kind == .guildCreate } }
            #expect(client.count(.guildDelete) == 1 && client.count(.guildCreate) == 1)
        }
    }

    @Test(arguments: [false, true]) func aGuildThatCannotBeReadComesLater(isBot: Bool) async throws {
        let test = try await TestPostgres.shared.database()
        defer { test.drop() }
        let url = test.url
        let (owner, guild) = try await TestNode.run(url: url) { node in
            let owner = try await node.person("owner")
            return (Caller(userID: owner.userID, isBot: isBot), try await node.guild(of: owner))
        }
        try await TestNode.run(url: url) { node in
            // No node has the guild in memory, and none can read it.
            try await rename("bans", to: "bans_away", on: node)
            let client = try await node.connect(owner)
            let shown = try #require(client.dispatches.first?.body["guilds"]?.arrayValue?.first)
            #expect(shown["id"]?.snowflakeValue == guild.id)
            #expect(shown["unavailable"] == true && shown["channels"] == nil)

            // The client loses its connection meanwhile, and comes back on another loop.
            await client.drop()
            let again = TestClient(node: node, caller: owner, loop: 1)
            try await again.resume(client.sessionID, after: client.lastSequence)
            await again.until { dispatches, _, _ in dispatches.contains { $0.kind == .resumed } }
            #expect(again.count(.guildCreate) == 0)

            try await rename("bans_away", to: "bans", on: node)
            await again.until { dispatches, _, _ in dispatches.contains { $0.kind == .guildCreate } }
            let came = try #require(again.dispatches.first { $0.kind == .guildCreate }?.body)
            #expect(came["id"]?.snowflakeValue == guild.id && came["unavailable"] == false)
            try await node.say("hello", in: guild.channel, as: owner)
            await again.until { dispatches, _, _ in dispatches.contains { $0.kind == .messageCreate } }
            #expect(again.contents(of: guild.channel) == ["hello"])
            #expect(again.count(.guildCreate) == 1 && again.broken == nil)
        }
    }

    /// READY does not wait for a whole call to a slow owner. The late answer reaches nobody, and leaves no listener counted.
    @Test func theWaitForASnapshotEndsSoonAfterItsDeadline() async throws {
        try await TestCluster.run(nodes: 1) { cluster in
            let node = cluster.nodes[0]
            let owner = try await node.person("owner")
            let guild = try await node.guild(of: owner)
            let member = try await node.person("member")
            try await node.join(member, guild, by: owner)
            let answers = NIOLockedValueBox<[String]>([])
            // The guild is on another loop, so no answer can come while the closure runs.
            let other = (node.mesh.index(of: StreamKey.guild(guild.id).slot) + 1) % node.mesh.count
            let seen: [[String]] = await withCheckedContinuation { continuation in
                node.realtime.services.run(on: other) { loop in
                    let deadline = loop.now + 60_000
                    let waiters: [(name: String, user: UserID, until: UInt64)] = [
                        ("in flight", member.userID, deadline), ("queued", member.userID, deadline),
                        ("patient", owner.userID, .max),
                    ]
                    for (name, user, until) in waiters {
                        let request = GuildOpeningRequest(
                            userID: user, node: node.id, largeThreshold: 50, wantsPresences: false)
                        loop.guildOpenings.open(guild.id, request, until: until) { result in
                            let outcome: String
                            switch result {
                            case .success(.some): outcome = "opened"
                            case .failure(.timedOut): outcome = "timed out"
                            default: outcome = "\(result)"
                            }
                            answers.withLockedValue { $0.append("\(name): \(outcome)") }
                        }
                    }
                    var steps: [[String]] = []
                    for late: UInt64 in [0, 1, 1_000] {
                        loop.guildOpenings.expire(at: deadline + late)
                        steps.append(answers.withLockedValue { $0 })
                    }
                    continuation.resume(returning: steps)
                }
            }
            let expired = ["in flight: timed out", "queued: timed out"]
            #expect(seen == [[], expired, expired])

            try await eventually("the request without a deadline is answered") {
                answers.withLockedValue { $0.count > 2 }
            }
            try await eventually("the guild counts only the session that got it") {
                await withCheckedContinuation { (continuation: CheckedContinuation<Bool, Never>) in
                    node.realtime.services.run(onLoopOf: .guild(guild.id)) { loop in
                        guard let watchers = loop.guilds[guild.id]?.watchers else {
                            return continuation.resume(returning: false)
                        }
                        continuation.resume(
                            returning: watchers.isListening(owner.userID) && watchers.contains(member.userID)
                                && !watchers.isListening(member.userID))
                    }
                }
            }
            let all = answers.withLockedValue { $0 }
            #expect(all == expired + ["patient: opened"])
        }
    }
}
