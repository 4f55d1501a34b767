import FluxCluster
import FluxCore
import FluxStore
import NIOConcurrencyHelpers
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// A node has lost all its slots, and does not know. Whatever it is asked, the answer is its successor's (I7, I9).
@Suite(.timeLimit(.minutes(5))) struct ReplacedOwnerTests {
    private struct Scene: Sendable {
        let cluster: TestCluster
        let (owner, member): (Caller, Caller)
        let guild: GuildID
        let channel: ChannelID

        var old: TestNode { cluster.nodes[0] }
        var new: TestNode { cluster.nodes[1] }

        func replace() async throws {
            try await old.settle()
            try await new.acquire(Slot.all)
        }

        /// Asks the old node. It hears of its successor only when it has answered, or has given the slot up by itself.
        func ask<Value: Sendable>(
            about key: Snowflake, _ question: @escaping @Sendable () async throws -> Value
        ) async throws -> Value {
            let isAnswered = NIOLockedValueBox(false)
            let asking = Task {
                defer { isAnswered.withLockedValue { $0 = true } }
                return try await question()
            }
            try await eventually("the old node reacts") {
                isAnswered.withLockedValue(\.self) || !old.system.owns(Slot(of: key))
            }
            cluster.tellOthers(of: Slot.all, ownedBy: new)
            return try await asking.value
        }
    }

    private func run(_ version: ClusterVersion = .current, _ test: (Scene) async throws -> Void) async throws {
        try await TestCluster.run(nodes: 2, version: version) { cluster in
            let node = cluster.nodes[0]
            let others = Slot.all.filter { !node.system.owns($0) }
            await cluster.nodes[1].system.lost(
                others.reduce(into: [:]) { $0[$1] = cluster.nodes[1].system.assignment(of: $1).epoch })
            try await node.acquire(others)
            cluster.tellOthers(of: Slot.all, ownedBy: node)
            let (owner, member) = (try await node.person("owner"), try await node.person("member"))
            let guild = try await node.guild(of: owner)
            try await node.join(member, guild, by: owner)
            try await node.say("one", in: guild.channel, as: member)
            try await test(
                Scene(cluster: cluster, owner: owner, member: member, guild: guild.id, channel: guild.channel))
        }
    }

    @Test(arguments: [GuildOperation.access(.all), .listRoles, .listChannels])
    func aKickedMemberReadsNothingOfTheGuild(operation: GuildOperation) async throws {
        try await run { scene in
            try await scene.replace()
            try await scene.new.act(.kick(scene.member.userID), in: scene.guild, as: scene.owner)
            await #expect(throws: APIError.missingAccess) {
                try await scene.ask(about: scene.guild) {
                    try await scene.old.act(operation, in: scene.guild, as: scene.member)
                }
            }
        }
    }

    @Test(arguments: [ChannelOperation.get, .typing, .pins(before: nil, limit: 9, legacy: false)])
    func aKickedMemberReadsNothingOfAChannel(operation: ChannelOperation) async throws {
        try await run { scene in
            try await scene.replace()
            try await scene.new.act(.kick(scene.member.userID), in: scene.guild, as: scene.owner)
            await #expect(throws: APIError.missingAccess) {
                try await scene.ask(about: scene.guild) {
                    try await scene.old.act(operation, in: scene.channel, as: scene.member)
                }
            }
        }
    }

    @Test(arguments: [false, true]) func aNewMemberIsNotRefused(isChange: Bool) async throws {
        try await run { scene in
            let newcomer = try await scene.old.person("newcomer")
            try await scene.replace()
            try await scene.new.join(newcomer, (scene.guild, scene.channel), by: scene.owner)
            _ = try await scene.ask(about: scene.guild) {
                try await isChange
                    ? scene.old.act(.updateOwnMember, ["nick": "New"], in: scene.guild, as: newcomer)
                    : scene.old.say("two", in: scene.channel, as: newcomer)
            }
        }
    }

    @Test func aSendOverTheSocketIsNotRefused() async throws {
        try await run { scene in
            let newcomer = try await scene.old.person("newcomer")
            let client = try await scene.old.connect(newcomer)
            try await scene.replace()
            try await scene.new.join(newcomer, (scene.guild, scene.channel), by: scene.owner)
            try await scene.ask(about: scene.guild) {
                client.send("two", to: scene.channel, nonce: "2")
                await client.until { _, acknowledgements, closed in !acknowledgements.isEmpty || closed != nil }
            }
            let page = try await scene.new.act(.history(.newest, limit: 1), in: scene.channel, as: newcomer)
            #expect(page.arrayValue?.first?["content"]?.stringValue == "two")
        }
    }

    @Test func aNewChannelIsKnown() async throws {
        try await run { scene in
            try await scene.replace()
            let room = try await scene.new.room(in: scene.guild, by: scene.owner)
            _ = try await scene.ask(about: scene.guild) { try await scene.old.act(.get, in: room, as: scene.owner) }
        }
    }

    @Test func aUsersChangeIsRead() async throws {
        try await run { scene in
            try await scene.replace()
            try await scene.new.act(.setNote(scene.owner.userID), ["note": "new"], as: scene.member)
            let note = try await scene.ask(about: scene.member.userID) {
                try await scene.old.act(.note(scene.owner.userID), as: scene.member)
            }
            #expect(note["note"]?.stringValue == "new")
        }
    }

    @Test func aGuildDoesNotOpenForAKickedMember() async throws {
        try await run { scene in
            try await scene.replace()
            try await scene.new.act(.kick(scene.member.userID), in: scene.guild, as: scene.owner)
            let request = GuildOpeningRequest(
                userID: scene.member.userID, node: scene.old.id, largeThreshold: 250, wantsPresences: false,
                hasLazyMembers: false)
            let batch = try await scene.ask(about: scene.guild) {
                try await scene.old.system.invoke(
                    GuildCalls.openBatch, on: .guild(scene.guild), GuildOpeningRequests([request]))
            }
            #expect(batch[0] == nil)
        }
    }

    @Test func aSessionOpensWithoutAGuildThatWasLeft() async throws {
        try await run { scene in
            try await scene.replace()
            try await scene.new.act(.kick(scene.member.userID), in: scene.guild, as: scene.owner)
            let session = SessionAttachment(
                session: SessionKey(nodeID: 1, random: 1), isBot: false, loginID: nil, presence: SessionPresence())
            let guildIDs = try await scene.ask(about: scene.member.userID) {
                try await scene.old.realtime.services.user(scene.member.userID).open(session).guildIDs
            }
            #expect(guildIDs.isEmpty)
        }
    }

    /// Without a read lease, as while nodes of 0.6 may take slots over, each read asks Postgres.
    @Test(arguments: [ClusterVersion.previous, .current])
    func aReadCostsAtMostOneQueryAndASendNone(version: ClusterVersion) async throws {
        try await run(version) { scene in
            let node = scene.old
            /// The fewest of several tries, because the node's timers use the same pool.
            func queries(_ request: () async throws -> JSON) async throws -> Int {
                var fewest = Int.max
                for _ in 0..<10 {
                    let before = node.database.callCount
                    _ = try await request()
                    fewest = min(fewest, node.database.callCount - before)
                }
                return fewest
            }
            func costs() async throws -> [Int] {
                [
                    try await queries { try await node.act(.listRoles, in: scene.guild, as: scene.member) },
                    try await queries { try await node.act(.get, in: scene.channel, as: scene.member) },
                    try await queries { try await node.act(.settings, as: scene.member) },
                    try await queries { try await node.say("hello", in: scene.channel, as: scene.member) },
                    try await queries {
                        try await node.act(.get, ChannelCommand.precheck, in: scene.channel, as: scene.member)
                    },
                ]
            }
            let inCluster = try await costs()
            node.realtime.services.aloneUntil.withLockedValue { $0 = .now + .seconds(600) }
            let alone = try await costs()
            #expect(
                inCluster == (version == .current ? [0, 0, 0, 0, 0] : [1, 1, 1, 0, 0]) && alone == [0, 0, 0, 0, 0])
        }
    }
}
