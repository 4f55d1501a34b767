import FluxCore
import Testing

@testable import FluxRealtime

/// A forward shows another message as it was, whoever may see where that came from.
@Suite struct ForwardTests {
    private func forward(_ message: JSON, _ more: JSONObject = JSONObject()) -> JSON {
        var body = more
        body["message_reference"] = ["type": 1, "message_id": message["id"]!, "channel_id": message["channel_id"]!]
        return .object(body)
    }

    @Test func aForwardHoldsACopy() async throws {
        try await TestNode.run { node in
            let owner = try await node.person("owner")
            let guild = try await node.guild(of: owner)
            let room = try await node.room(in: guild.id, by: owner)
            let picture = FluxCore.Attachment(id: Snowflake(1 << 62 + 5), filename: "a.png", size: 1)
            let news = try await node.send(
                ["content": "We have moved", "embeds": [["title": "Where", "image": ["url": "attachment://a.png"]]]],
                [picture], in: guild.channel, as: owner)
            let first = try await node.send(forward(news), in: room, as: owner)
            try await node.act(.edit(news.id, attachments: []), ["content": "Not yet"], in: guild.channel, as: owner)
            // A forward of a forward shows the same.
            let second = try await node.send(forward(first), in: guild.channel, as: owner)
            for answer in [first, second, try await node.act(.message(first.id), in: room, as: owner)] {
                let snapshot = try #require(answer["message_snapshots"]?.arrayValue?.first?["message"])
                #expect(snapshot["content"] == "We have moved")
                #expect(snapshot["embeds"] == news["embeds"])
                #expect(snapshot["author"] == nil)
                #expect(answer["message_reference"]?["type"] == 1)
                #expect(answer["flags"] == 16384)
                #expect(answer["referenced_message"] == nil)
                #expect(answer["type"] == 0 && answer["content"] == "")
            }
            #expect(first["message_reference"]?["channel_id"] == news["channel_id"])
            #expect(first["message_reference"]?["guild_id"]?.snowflakeValue == guild.id)
        }
    }

    @Test func nobodyForwardsWhatTheyCannotRead() async throws {
        try await TestNode.run { node in
            let owner = try await node.person("owner")
            let guild = try await node.guild(of: owner)
            let member = try await node.member("member", of: guild, by: owner)
            let staff = try await node.room(in: guild.id, by: owner)
            try await node.deny(.viewChannel, in: staff, of: guild.id, by: owner)
            let secret = try await node.say("secret", in: staff, as: owner)
            #expect(await node.refusal(of: forward(secret), in: guild.channel, as: member)?.code == 50001)
            try await node.act(.delete(secret.id), in: staff, as: owner)
            #expect(await node.refusal(of: forward(secret), in: guild.channel, as: owner)?.code == 50035)
        }
    }
}
