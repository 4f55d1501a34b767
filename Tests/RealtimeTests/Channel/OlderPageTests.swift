import FluxCore
import FluxStore
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// An older page waits only for the changes that may alter it.
@Suite(.timeLimit(.minutes(5))) struct OlderPageTests {
    @Test func onlyNewMessagesLeaveOlderOnesAlone() {
        var queue = SettlementQueue(finalSequence: 0)
        queue.began(1)
        queue.markNewMessage(MessageID(50), 1)
        #expect(!queue.mayAlterMessages(before: MessageID(50)) && queue.mayAlterMessages(before: MessageID(51)))
        queue.began(2)
        #expect(queue.mayAlterMessages(before: MessageID(1)))
        _ = (queue.settled(1), queue.settled(2))
        #expect(!queue.mayAlterMessages(before: .maximum))
    }

    @Test func itIsReadWhileANewerMessageCannotCommit() async throws {
        try await TestNode.run { node in
            @Sendable func run(_ sql: String) async throws {
                try await node.database.run(Statement(PreparedQuery(sql, sql)))
            }
            let owner = try await node.person("owner")
            let channel = try await node.guild(of: owner).channel
            let client = try await node.connect(owner)
            _ = try await node.say("old", in: channel, as: owner)
            try await run("CREATE TABLE held AS SELECT 1")
            try await run(
                """
                CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS
                'BEGIN WHILE EXISTS (SELECT FROM held) LOOP PERFORM pg_sleep(0.01); END LOOP; RETURN NEW; END'
                """)
            try await run("CREATE TRIGGER hold BEFORE INSERT ON messages FOR EACH ROW EXECUTE FUNCTION hold()")
            async let sent = node.say("new", in: channel, as: owner)
            await client.until { dispatches, _, _ in dispatches.count { $0.kind == .messageCreate } == 2 }
            let id = try #require(client.dispatches.last { $0.kind == .messageCreate }?.body["id"]?.snowflakeValue)
            let read = ChannelCommand(caller: owner, operation: .history(.before(id), limit: 9))
            let page = try JSON.parse(try await node.realtime.perform(read, on: channel).body)
            #expect(page.arrayValue?.map { $0["content"]?.stringValue } == ["old"])
            try await run("DELETE FROM held")
            #expect(try await sent["id"]?.snowflakeValue == id)
        }
    }
}
