import FluxCore
import Testing

@testable import FluxStore

struct HistoryReaderTests {
    @Test func eachChannelGetsItsMessagesWhereverPagesEnd() async throws {
        // Empty channels, pages that end with a channel and within one, and more channels than one statement takes.
        let counts = [0, 500, 0, 3, 1_200, 297] + Array(repeating: 0, count: 600) + [2]
        try await withDatabase { database in
            let script = [
                """
                INSERT INTO messages (channel_id, id, seq, epoch, author_id, flags, kind, tts, mention_everyone, content)
                SELECT 1000 - place, (86 + n / 700)::bigint << 54 | n, n, 1, 1, 0, 0, false, false, n::text
                FROM unnest(ARRAY\(counts)) WITH ORDINALITY AS c (count, place), generate_series(1, count) n
                """,
                """
                INSERT INTO reactions (channel_id, message_id, user_id, seq, emoji_animated, emoji)
                SELECT channel_id, id, channel_id, 1, false, '👍' FROM messages WHERE seq % 2 = 0
                """,
            ]
            for (index, sql) in script.enumerated() {
                try await database.run(Statement(PreparedQuery("fill.\(index)", sql)))
            }
            let channels = counts.indices.map { ChannelID(UInt64(999 - $0)) }
            var reader = HistoryReader(of: channels, in: GuildID(1), database)
            for (channel, count) in zip(channels, counts) {
                var read: [ImportedMessage] = []
                while case let page = try await reader.next(in: channel), !page.isEmpty { read += page }
                let numbers = (0..<count).map { $0 + 1 }
                let reactors: [[UserID]] = numbers.map { $0 % 2 == 0 ? [channel] : [] }
                #expect(read.map(\.message.content) == numbers.map { "\($0)" })
                #expect(read.map { $0.reactions.flatMap(\.userIDs) } == reactors)
            }
        }
    }
}
