import FluxCore
import FluxStore
import FluxTestSupport
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// A session without `watch` has the marks that a new READY has (I12, protocol 9.2).
@Suite struct StoredMarkTests {
    private func marks(of caller: Caller, _ node: TestNode) async throws -> [ChannelID: MessageID] {
        let entries = try await node.connect(caller).ready["read_state"]?.elements("entries") ?? []
        return entries.reduce(into: [:]) { $0[$1.id] = $1["last_message_id"]?.snowflakeValue }
    }

    @Test func anAckBehindAnOwnMessageNamesThatMessage() async throws {
        try await TestNode.run { node in
            let owner = try await node.person("owner")
            let guild = try await node.guild(of: owner)
            let member = try await node.member("member", of: guild, by: owner)
            let (first, second) = (guild.channel, try await node.room(in: guild.id, by: owner))
            var (earlier, own): ([MessageID], [MessageID]) = ([], [])
            for channel in [first, second] {
                earlier.append(try await node.say("earlier", in: channel, as: owner).id)
                own.append(try await node.say("own", in: channel, as: member).id)
            }
            let client = try await node.connect(member)
            try await node.act(.acknowledge(first, earlier[0]), as: member)
            let entry: JSON = ["channel_id": JSON(second), "message_id": JSON(earlier[1])]
            try await node.act(.acknowledgeMany, ["read_states": [entry]], as: member)
            try await node.act(.acknowledge(first, earlier[0]), ["manual": true], as: member)
            await client.until(.messageAck, count: 3)
            #expect(client.bodies(.messageAck).map { $0["message_id"]?.snowflakeValue } == own + [earlier[0]])
            #expect(try await marks(of: member, node) == [first: earlier[0], second: own[1]])
        }
    }

    @Test func noMarkReachesANewMembership() async throws {
        let test = try await TestPostgres.shared.database()
        defer { test.drop() }
        // Only those who joined long ago can be pruned.
        let (owner, guild, members) = try await TestNode.run(url: test.url) { node in
            let owner = try await node.person("owner")
            let guild = try await node.guild(of: owner)
            var members: [Caller] = []
            for name in ["leaves", "kicked", "banned", "pruned"] {
                members.append(try await node.member(name, of: guild, by: owner))
            }
            let backdate = PreparedQuery("test.backdate", "UPDATE members SET joined_at = now() - interval '8 days'")
            try await node.database.run(Statement(backdate))
            return (owner, guild, members)
        }
        try await TestNode.run(url: test.url) { node in
            let (room, other) = (try await node.room(in: guild.id, by: owner), try await node.guild(of: owner))
            let read = try await node.say("read", in: guild.channel, as: owner).id
            for (index, member) in members.enumerated() {
                let id = member.userID
                try await node.join(member, other, by: owner)
                let kept = try await node.say("elsewhere", in: other.channel, as: member).id
                try await node.act(.acknowledge(guild.channel, read), as: member)
                let own = try await node.say("own", in: room, as: member).id
                switch index {
                case 0: try await node.act(.leave, in: guild.id, as: member)
                case 1: try await node.act(.kick(id), in: guild.id, as: owner)
                case 2:
                    try await node.act(.ban(id), in: guild.id, as: owner)
                    try await node.act(.unban(id), in: guild.id, as: owner)
                default: try await node.act(.prune, ["inactive": [JSON(id)]], in: guild.id, as: owner)
                }
                let count = PreparedQuery("test.count", "SELECT count(*) FROM read_states WHERE user_id = $1", [.int8])
                // Those who were removed keep theirs for an undo.
                #expect(try await node.database.run(Statement(count, [.id(id)])).first?.int(0) == (index == 0 ? 1 : 3))

                // As a message does that was committed after the departure.
                try await node.database.run(.setReadState(sent: own, in: room, by: id))
                try await node.join(member, guild, by: owner)
                #expect(try await marks(of: member, node) == [other.channel: kept])
                // The actor has forgotten the mark too, or this would change nothing.
                try await node.act(.acknowledge(guild.channel, read), as: member)
                let new = try await node.say("new", in: room, as: member).id
                #expect(try await marks(of: member, node) == [other.channel: kept, guild.channel: read, room: new])
                // A late notice would not delete these.
                let request = MembershipUpdate.Request(of: id, marksIn: [guild.id])
                #expect(try await MembershipUpdate.load([request], from: node.database)[request]?.formerMarks == [:])
            }
        }
    }
}
