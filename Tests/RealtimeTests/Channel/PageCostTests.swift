import FluxCore
import NIOConcurrencyHelpers
import Testing

@testable import FluxCommands
@testable import FluxRealtime
@testable import FluxStore

/// The calls to the pool that a page of history takes, and what it shows.
@Suite(.timeLimit(.minutes(5))) struct PageCostTests {
    private struct Scene {
        let node: TestNode
        let reader: Caller
        let channel: ChannelID
        /// Oldest first: a quoted message, its reply with reactions, a poll, and a reply to a deleted message.
        var ids: [MessageID] = []

        init(_ node: TestNode) async throws {
            let (reader, author, named) = (
                try await node.person("reader"), try await node.person("author"), try await node.person("named")
            )
            let guild = try await node.guild(of: reader)
            (self.node, self.reader, channel) = (node, reader, guild.channel)
            for member in [author, named] { try await node.join(member, guild, by: reader) }
            func send(_ body: JSON, as caller: Caller) async throws -> MessageID {
                try #require(try await node.send(body, in: guild.channel, as: caller)["id"]?.snowflakeValue)
            }
            func reply(to id: MessageID) async throws -> MessageID {
                try await send(["content": "yes", "message_reference": ["message_id": JSON(id)]], as: reader)
            }
            let poll: JSON = [
                "question": ["text": "tea?"], "answers": [["poll_media": ["text": "yes"]]], "duration": 1,
            ]
            let gone = try await send(["content": "gone"], as: author)
            let quoted = try await send(["content": .string("hello <@\(named.userID)>")], as: author)
            ids = [
                quoted, try await reply(to: quoted), try await send(["poll": poll], as: reader),
                try await reply(to: gone),
            ]
            _ = try await node.act(.delete(gone), in: channel, as: author)
            _ = try await node.act(.vote(ids[2]), ["answer_ids": [1]], in: channel, as: reader)
            for (name, caller) in [("👍", author), ("🎉", reader), ("🎉", named)] {
                _ = try await node.act(.addReaction(ids[1], Emoji(id: nil, name: name)), in: channel, as: caller)
            }
            try await node.settle()
        }

        func read(_ page: ChannelOperation.Page, limit: Int) async throws -> [JSON]? {
            try await node.act(.history(page, limit: limit), MessageOutline.accepted, in: channel, as: reader)
                .arrayValue
        }

        /// The fewest of several tries, because the node's timers use the same pool.
        func trips(_ page: ChannelOperation.Page, limit: Int, isCold: Bool) async throws -> Int {
            var fewest = Int.max
            for _ in 0..<10 {
                if isCold { node.realtime.services.users.forgetAll() }
                let before = node.database.callCount
                _ = try await read(page, limit: limit)
                fewest = min(fewest, node.database.callCount - before)
            }
            return fewest
        }
    }

    @Test func aStoredPageIsOneCallAndACachedOneNone() async throws {
        try await TestNode.run { node in
            let scene = try await Scene(node)
            var expected: [JSON] = []
            for id in scene.ids.suffix(3).reversed() {
                expected.append(try await node.act(.message(id), in: scene.channel, as: scene.reader))
            }
            #expect(expected[0]["referenced_message"]?.isNull == true)
            #expect(expected[1]["poll"]?["results"]?.elements("answer_counts").first?["me_voted"]?.boolValue == true)
            #expect(expected[2].elements("reactions").map { $0["me"]?.boolValue } == [false, true])
            #expect(expected[2]["referenced_message"]?.elements("mentions").first?["username"]?.stringValue == "named")
            for page: ChannelOperation.Page in [.before(.maximum), .after(scene.ids[0]), .around(scene.ids[2])] {
                #expect(try await scene.trips(page, limit: 3, isCold: true) == 2, "\(page) and its users")
                #expect(try await scene.trips(page, limit: 3, isCold: false) == 1, "\(page)")
                #expect(try await scene.read(page, limit: 3) == expected, "\(page)")
            }

            _ = try await node.act(.delete(scene.ids[2]), in: scene.channel, as: scene.reader)
            #expect(try await scene.trips(.newest, limit: 2, isCold: false) == 0, "under the read lease")
            node.realtime.services.aloneUntil.withLockedValue { $0 = .now + .seconds(600) }
            #expect(try await scene.trips(.newest, limit: 2, isCold: true) == 1)
            #expect(try await scene.trips(.newest, limit: 2, isCold: false) == 0)
            // The cache writes the keys in another order.
            let cached = try #require(try await scene.read(.newest, limit: 2))
            for key in ["id", "author", "reactions", "referenced_message"] {
                #expect(cached.map { $0[key] } == [expected[0][key], expected[2][key]], "\(key)")
            }
        }
    }

    @Test func quotesCountTowardsTheBudget() async throws {
        try await TestNode.run { node in
            let scene = try await Scene(node)
            let messages = Messages(node.database)
            let both = try await messages.batch(Array(scene.ids.prefix(2)), in: scene.channel, guildID: nil)
            let size = both.map(Messages.size).reduce(0, +)
            for bytes in [0, size - 1, size] {
                let page = try await messages.page(
                    .before(scene.ids[2]), in: scene.channel, guildID: nil, limit: 1, viewer: UserID(0), bytes: bytes)
                #expect(page.ids == [scene.ids[1]] && page.messages.isEmpty == (bytes < size))
                #expect(page.fits == (bytes == size) && page.quotes.isEmpty == (bytes < size))
                let details = try await messages.details(of: [both[0]], bytes: bytes) { _ in false }
                #expect(details.fits == (bytes == size) && details.quotes.isEmpty == (bytes < size))
            }
        }
    }
}
