import FluxCore
import Testing

@testable import FluxStore

/// Reads through the derived tables agree with the messages and reactions, whatever is written.
struct DerivedTableTests {
    private let ada = Fixture.id(1)
    private let bob = Fixture.id(2)
    private let guild = Fixture.id(600)
    private let role = Fixture.id(601)
    private let channels = [Fixture.id(610), Fixture.id(611), Fixture.id(612)]

    @Test func mentionsAndHeadsAreRightAtEveryStep() async throws {
        try await withDatabase { database in
            var standing = try await fill(database)
            try await run("TRUNCATE message_spans", database)
            try await run("UPDATE message_span_limit SET complete_below = 0, target = 0", database)
            var countedInMemory = 0
            for number: UInt64 in 101...110 {
                if number == 105 { try await MessageSpans.extend(in: database) }
                let gone = standing.remove(at: Int(number) * 7 % standing.count)
                standing.append(message(number))
                try await database.insert([message(number)])
                try await database.run(
                    LaneStatements.deleteMessages([
                        MessageDeletion(channelID: gone.channelID, messageID: gone.id, seq: 999)
                    ]))

                let named = standing.filter {
                    $0.mentionEveryone || $0.mentions.contains(ada) || $0.mentionRoles == [role]
                }
                let person = try #require(try await ReadStates(database).sources(of: [ada])[ada])
                let keys = person.keys(in: guild, at: nil)
                let lists = try #require(try await MentionCache().load([keys], from: database)[keys])
                let counter = MentionCounter(for: person, in: guild, lists: lists)
                for last in [message(20).id, ReadStateRequest.unbounded] {
                    var request = ReadStateRequest(userID: ada)
                    for id in channels { request.channels[id] = last }
                    let found = try await ReadStates(database).find([request])[request]?.map(\.state)
                    for id in channels {
                        let expected = named.count { $0.channelID == id && $0.id <= last }
                        #expect(found?.first { $0.channelID == id }?.mentionCount == expected)
                        guard let count = counter.count(in: id, after: MessageID(0), upTo: last) else { continue }
                        #expect(count == expected)
                        countedInMemory += 1
                    }
                }
                let inbox = try await Mentions(database).list(of: ada, Mentions.Filter(), limit: 10, at: Fixture.moment)
                #expect(inbox.map(\.messageID) == Array(named.map(\.id).reversed().prefix(10)))
                for channel in channels {
                    let page = try await Messages(database).history(.newest, in: channel, guildID: guild, limit: 100)
                    #expect(page.map(\.id).reversed() == standing.filter { $0.channelID == channel }.map(\.id))
                }
                #expect(try await Channels(database).find(message(number).channelID)?.lastSeq == Int64(number))
            }
            #expect(countedInMemory > 0)
            let limit = try await run("SELECT complete_below = message_span_target() FROM message_span_limit", database)
            #expect(try limit.first?.bool(0) == true)
            try await run("DELETE FROM messages", database)
            #expect(try await run("SELECT 1 FROM mentions", database).isEmpty)
        }
    }

    @Test func spansReachFromEachChannelsFirstPastMessageToItsLast() async throws {
        try await withDatabase { database in
            try await run(
                """
                INSERT INTO messages (channel_id, id, seq, epoch, author_id, flags, kind, tts, mention_everyone, content)
                SELECT n % 3, CASE WHEN n % 3 = 0 OR n > 9 THEN message_span_target() + n ELSE n END, n, 1, 7, 0, 0, false, false, ''
                FROM generate_series(1, 12) n
                """, database)
            try await run("TRUNCATE message_spans", database)
            try await run("UPDATE message_span_limit SET complete_below = 0, target = 0", database)
            try await MessageSpans.extend(in: database)
            let spans = try await run("SELECT s::text FROM message_spans s ORDER BY channel_id", database)
            #expect(try spans.map { try $0.text(0) } == ["(1,1,7)", "(2,2,8)"])
        }
    }

    @Test func reactionCountsAreRightAtEveryStep() async throws {
        try await withDatabase { database in
            func key(_ number: UInt64) -> ReactionFold.Key {
                ReactionFold.Key(
                    channelID: channels[Int(number % 3)], messageID: Fixture.id(number % 2),
                    userID: Fixture.id(number % 7),
                    emoji: number % 5 < 2 ? "👍" : "🎉")
            }
            func add(_ number: UInt64) -> Statement {
                LaneStatements.addReactions([.init(key: key(number), animated: false, seq: Int64(number))])
            }
            try await database.transaction((1...50).map(add))
            let reactions = MessageReactions(database)
            for number: UInt64 in 51...90 {
                try await database.apply(add(number), LaneStatements.removeReactions([key(number * 11)]))
                for place in (0..<6).map(key) {
                    let counts = try await reactions.counts(of: [place.messageID], in: place.channelID, viewer: ada)
                    let expected = try await reactions.all(of: place.messageID, in: place.channelID)
                        .map { ReactionCount(emoji: $0.emoji, count: $0.userIDs.count, me: $0.userIDs.contains(ada)) }
                    #expect(counts[place.messageID] ?? [] == expected, "after \(number)")
                }
            }
            try await run("DELETE FROM reactions", database)
            #expect(try await run("SELECT 1 FROM reaction_counts", database).isEmpty)
        }
    }

    @Test func theHeadsOfDMsAreRightAtEveryStep() async throws {
        try await withDatabase { database in
            let (directs, ids) = (DirectMessages(database), (700..<708).map(Fixture.id))
            for (number, id) in ids.enumerated() {
                _ = try await directs.channel(of: ada, and: Fixture.id(UInt64(10 + number)), proposed: id)
                try await run("INSERT INTO dm_members VALUES (\(ada), \(id), false, \(Fixture.id(8)))", database)
            }
            func message(_ number: UInt64) -> Message {
                Fixture.message(number, channelID: ids[Int(number % 7)], seq: Int64(number), epoch: Int64(number / 4))
            }
            var sent = (1...10).map(message)
            try await database.insert(sent)
            for number: UInt64 in 4...12 {
                let new = message(number * 3)
                sent.append(new)
                try await database.insert([new])
                if number % 2 == 0 {
                    let deletion = MessageDeletion(channelID: new.channelID, messageID: new.id, seq: new.seq + 1)
                    try await database.run(LaneStatements.deleteMessages([deletion]))
                }
                if number > 9 {
                    _ = try await Maintenance(database).purgeTombstones(before: .now().adding(seconds: 60))
                }
                let listed = try await directs.list(of: ada, closed: true)
                #expect(listed.map(\.channel.id) == ids)
                for entry in listed {
                    let (id, newest) = (entry.channel.id, sent.last { $0.channelID == entry.channel.id })
                    #expect(try await entry.channel == Channels(database).find(id))
                    #expect(entry.channel.lastMessageID == newest?.id)
                    #expect(entry.isOpen == (newest?.seq ?? 0 > 8))
                    #expect(try await directs.isOpen(id, for: ada) == entry.isOpen)
                }
                let unread = try await database.readStates(of: ada).map(\.state.channelID)
                #expect(unread.sorted() == listed.filter(\.isOpen).map(\.channel.id))
            }
            _ = try await fill(database)
            #expect(try await run("SELECT 1 FROM dm_heads", database).count == 7)
        }
    }

    @Test func readyOmitsOldThreads() async throws {
        try await withDatabase { database in
            _ = try await fill(database)
            try await run(
                "INSERT INTO channels (id, guild_id, kind) VALUES (29, \(guild), 11), (31, \(guild), 11)", database)
            try await run(
                """
                INSERT INTO threads (id, created_at, changed_at, archived)
                SELECT id, now(), now() - id * interval '1 day', true FROM channels WHERE kind = 11
                """, database)
            try await run("INSERT INTO read_states SELECT \(ada), id, 1, 0, 1 FROM channels", database)
            let (recent, old) = (ChannelID(29), ChannelID(31))
            func listed(upTo last: MessageID) async throws -> [ChannelID] {
                var request = ReadStateRequest(userID: ada)
                for id in [recent, old] + channels { request.channels[id] = last }
                return try await (ReadStates(database).find([request])[request] ?? []).map(\.state.channelID).sorted()
            }
            // READY asks for a mark with 0, and for an unread thread without a bound.
            #expect(try await listed(upTo: MessageID(0)) == [recent] + channels)
            #expect(try await listed(upTo: ReadStateRequest.unbounded) == [recent, old] + channels)
        }
    }

    @Test func anAuthorIsFoundInIndexedPartitions() async throws {
        try await withDatabase { database in
            let own = try await fill(database)
            try await run(
                """
                INSERT INTO messages (channel_id, id, seq, epoch, author_id, flags, kind, tts, mention_everyone, content)
                SELECT 7, n, n, 1, 7, 0, 0, false, false, repeat('x', 1000) FROM generate_series(1, 400) n
                """, database)
            // The first partition counts as past two days after its end.
            try await run(
                "CREATE OR REPLACE FUNCTION message_span_target() RETURNS bigint LANGUAGE sql AS 'SELECT 1::bigint << 62'",
                database)
            let indexes = AuthorIndexes(database)
            #expect(try await indexes.buildNext() == "messages_past")
            #expect(try await indexes.buildNext() == nil)
            var authored = AuthoredMessages(database, authorID: bob)
            #expect(try await authored.next()?.map(\.id).sorted() == own.map(\.id))
            #expect(try await authored.next() == nil)
            var old = OldMessages(before: .maximum, database)
            old.author = bob
            let first = try await old.page(after: nil, limit: 20)
            #expect(try await (first + old.page(after: first.last, limit: 20)).map(\.message) == own.map(\.id))
            #expect(try await old.count().all == own.count)
        }
    }

    private func message(_ number: UInt64) -> Message {
        var message = Fixture.message(number, channelID: channels[Int(number % 3)], author: bob, seq: Int64(number))
        message.mentions = number % 2 == 0 ? [ada, bob] : [bob]
        message.mentionRoles = number % 5 == 0 ? [role] : []
        message.mentionEveryone = number % 7 == 0
        return message
    }

    /// Writes the messages before their channels, as an import does.
    private func fill(_ database: Database) async throws -> [Message] {
        let messages = (1...30).map(message)
        try await database.insert(messages)
        try await database.apply(
            .insertGuild(Fixture.guild(600, owner: bob)),
            .insertMember(Fixture.member(1, guildID: guild, roles: [role])))
        try await database.transaction((610...612).map { .insertChannel(Fixture.channel($0, guildID: guild)) })
        return messages
    }

    @discardableResult
    private func run(_ sql: String, _ database: Database) async throws -> Rows {
        try await database.run(Statement(PreparedQuery("derived.\(sql.hashValue)", sql)))
    }
}
