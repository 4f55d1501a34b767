import FluxCluster
import FluxCore
import FluxStore
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// A client that names its epoch may get a channel's log from memory. It must be what Postgres would say.
@Suite struct CatchUpTests {
    private func message(_ seq: SequenceNumber, epoch: Epoch, in channel: ChannelID = Snowflake(1)) -> Message {
        Message(
            id: Snowflake(UInt64(seq)), channelID: channel, authorID: Snowflake(2), content: "m", seq: seq, epoch: epoch
        )
    }

    private func log(
        of channel: ChannelID, after: SequenceNumber, epoch: Epoch?, limit: Int = 100, as caller: Caller,
        on node: TestNode
    ) async throws -> JSON {
        let command = ChannelCommand(caller: caller, operation: .events(after: after, limit: limit, epoch: epoch))
        return try JSON.parse(try await node.realtime.perform(command, on: channel).body)
    }

    @Test func memoryAndPostgresGiveTheSamePages() async throws {
        try await TestNode.run { node in
            let owner = try await node.person("owner")
            let channel = try await node.guild(of: owner).channel
            let first = try await node.say("one", in: channel, as: owner)
            _ = try await node.act(.edit(first.id, attachments: []), ["content": "edited"], in: channel, as: owner)
            try await node.say("<@\(owner.userID)>", in: channel, as: owner, nonce: "n")
            let bodies: [JSON] = [
                ["content": "reply", "message_reference": ["message_id": JSON(first.id)]],
                ["embeds": [["title": "x"]], "tts": true],
                ["poll": ["question": ["text": "?"], "answers": [["poll_media": ["text": "yes"]]]]],
            ]
            for body in bodies { _ = try await node.send(body, in: channel, as: owner) }
            let epoch = try #require(first["epoch"]?.intValue)
            for after: SequenceNumber in 0...6 {
                for limit in [1, 100] {
                    let held = try await log(
                        of: channel, after: after, epoch: Epoch(epoch), limit: limit, as: owner, on: node)
                    #expect(
                        held
                            == (try await log(of: channel, after: after, epoch: nil, limit: limit, as: owner, on: node))
                    )
                    #expect(held["events"]?.arrayValue?.count == min(limit, 6 - Int(after)))
                }
            }
        }
    }

    /// The row is written past the owner, so that the answer shows where it was read.
    @Test func newMessagesComeFromMemory() async throws {
        try await TestNode.run { node in
            let owner = try await node.person("owner")
            let guild = try await node.guild(of: owner)
            let said = try await node.say("one", in: guild.channel, as: owner)
            let epoch = Epoch(try #require(said["epoch"]?.intValue))
            var unknown = message(2, epoch: epoch, in: guild.channel)
            unknown.id = Snowflake(said.id.rawValue + 1)
            try await node.database.run(LaneStatements.insertMessages([MessageRow(unknown)]))
            #expect(try await log(of: guild.channel, after: 1, epoch: epoch, as: owner, on: node)["last_seq"] == 1)
            #expect(try await log(of: guild.channel, after: 1, epoch: nil, as: owner, on: node)["last_seq"] == 2)
        }
    }
}
