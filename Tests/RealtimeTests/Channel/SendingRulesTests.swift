import FluxCommands
import FluxCore
import FluxStore
import Testing

@testable import FluxRealtime

/// The rules for a new message: its requirements, its notifications and the limits that hold it up.
@Suite struct SendingRulesTests {
    @Test func embedsAndMentionsNeedTheirOwnPermissionEach() async throws {
        try await TestNode.run { node in
            let owner = try await node.person("owner")
            let guild = try await node.guild(of: owner)
            let member = try await node.member("member", of: guild, by: owner)
            try await node.deny(.embedLinks, in: guild.channel, of: guild.id, by: owner)
            let embeds: JSON = [["title": "x"]]
            #expect(await node.refusal(of: ["embeds": embeds], in: guild.channel, as: member)?.code == 50013)
            // The text of one that has both goes through.
            let text = try await node.send(["content": "x", "embeds": embeds], in: guild.channel, as: member)
            #expect(text["embeds"] == [])
            #expect(
                try await node.act(.edit(text.id, attachments: []), ["embeds": embeds], in: guild.channel, as: member)[
                    "embeds"] == [])

            try await node.act(
                .updateRole(guild.id),
                ["permissions": .string("\(Permissions.everyoneDefault.union(.mentionEveryone))")],
                in: guild.id, as: owner)
            let role = try await node.act(.createRole, ["name": "quiet"], in: guild.id, as: owner).id
            let call = try await node.say("@everyone <@&\(role)> <@&\(guild.id)>", in: guild.channel, as: member)
            #expect(call["mention_everyone"] == true)
            #expect(call["mention_roles"] == [.string(role.description)])
            #expect(
                await node.refusal(of: ["content": "x", "tts": true], in: guild.channel, as: member)?.code == 50013)
        }
    }

    @Test func theRoleOfEveryoneIsItsPermissions() async throws {
        try await TestNode.run { node in
            let owner = try await node.person("owner")
            let guild = try await node.guild(of: owner)
            let role = try await node.act(
                .updateRole(guild.id), ["mentionable": true, "hoist": true, "name": "all", "permissions": "1024"],
                in: guild.id, as: owner)
            #expect(role["mentionable"] == false && role["hoist"] == false)
            #expect(role["name"] == "@everyone" && role["permissions"] == "1024")
        }
    }

    @Test func slowModeCountsTheMessagesThatWereTaken() async throws {
        try await TestNode.run { node in
            let owner = try await node.person("owner")
            let guild = try await node.guild(of: owner)
            let room = try await node.room(in: guild.id, by: owner, slowmode: 60)
            let gone = try await node.say("never mind", in: room, as: owner)
            try await node.act(.delete(gone.id), in: room, as: owner)
            let member = try await node.member("member", of: guild, by: owner)
            func reply(_ isNeeded: Bool) -> JSON {
                [
                    "content": "what?",
                    "message_reference": ["message_id": gone["id"]!, "fail_if_not_exists": .bool(isNeeded)],
                ]
            }
            #expect(await node.refusal(of: reply(true), in: room, as: member)?.code == 50035)
            // The answer had to be looked up, which makes no second message of it.
            #expect(await node.refusal(of: reply(false), in: room, as: member) == nil)
            #expect(await node.refusal(of: ["content": "again"], in: room, as: member)?.status == 429)
            // The channel is unloaded, as when it is idle.
            node.system.release(ChannelLocation(guildID: guild.id).address(of: room))
            #expect(await node.refusal(of: ["content": "again"], in: room, as: member)?.status == 429)
            var account = User(id: try node.realtime.mintID(), username: "bot")
            account.isBot = true
            try await Provision(node.database).insert(users: [account])
            _ = try await node.realtime.perform(
                GuildCommand(caller: owner, operation: .addBot(account.id, permissions: [])), on: guild.id)
            let bot = Caller(userID: account.id, isBot: true)
            for text in ["one", "two"] { try await node.say(text, in: room, as: bot) }
        }
    }

    @Test func anEditMentionsWhomANewMessageWould() async throws {
        try await TestNode.run { node in
            let owner = try await node.person("owner")
            let guild = try await node.guild(of: owner)
            let member = try await node.member("member", of: guild, by: owner)
            let question = try await node.say("When?", in: guild.channel, as: owner)
            var answer = try await node.send(
                ["content": "Tomorow", "message_reference": ["message_id": question["id"]!]], in: guild.channel,
                as: member)
            #expect(answer["mentions"]?.arrayValue?.map(\.id) == [owner.userID])
            answer = try await node.act(
                .edit(answer.id, attachments: []), ["content": "Tomorrow"], in: guild.channel, as: member)
            #expect(answer["mentions"]?.arrayValue?.map(\.id) == [owner.userID])
            answer = try await node.act(
                .edit(answer.id, attachments: []), ["content": "Today", "allowed_mentions": ["parse": []]],
                in: guild.channel, as: member)
            #expect(answer["mentions"] == [])
            #expect(try await node.act(.message(answer.id), in: guild.channel, as: owner)["mentions"] == [])
        }
    }

    @Test func aMessageHasTenFilesHoweverTheyCame() async throws {
        try await TestNode.run { node in
            let owner = try await node.person("owner")
            let guild = try await node.guild(of: owner)
            let files = (1...11).map {
                FluxCore.Attachment(id: Snowflake(UInt64($0) + 1 << 62), filename: "\($0).png", size: 1)
            }
            let message = try await node.send([:], Array(files.prefix(10)), in: guild.channel, as: owner)
            await #expect {
                try await node.act(.edit(message.id, attachments: [files[10]]), in: guild.channel, as: owner)
            } throws: { ($0 as? APIError)?.code == 50035 }
            // A file that an embed shows stays, though it is not listed any more.
            let edited = try await node.act(
                .edit(message.id, attachments: [files[10]]),
                ["attachments": [], "embeds": [["image": ["url": "attachment://3.png"]]]], in: guild.channel, as: owner)
            #expect(edited["attachments"]?.arrayValue?.compactMap { $0["filename"] } == ["11.png"])
            #expect(
                edited["embeds"]?.arrayValue?.first?["image"]?["url"]?.stringValue
                    == files[2].url(base: "http://flux.test", channelID: guild.channel))
        }
    }

    @Test func onlyEmojiThatExistCanBeGiven() async throws {
        try await TestNode.run { node in
            let owner = try await node.person("owner")
            let guild = try await node.guild(of: owner)
            let member = try await node.member("member", of: guild, by: owner)
            let message = try await node.say("We won", in: guild.channel, as: owner)
            for (emoji, caller) in [("❤️", owner), ("❤", member)] {
                try await node.act(
                    .addReaction(message.id, try #require(Emoji(pathSegment: emoji))), in: guild.channel, as: caller)
            }
            let reactions = try await node.act(.message(message.id), in: guild.channel, as: owner)["reactions"]
            #expect(reactions?.arrayValue?.map { $0["count"] } == [2])
            await #expect(throws: APIError.unknownEmoji) {
                try await node.act(
                    .addReaction(message.id, Emoji(id: Snowflake(5), name: "party")), in: guild.channel, as: owner)
            }
        }
    }
}
