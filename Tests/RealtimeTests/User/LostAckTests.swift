import FluxCore
import FluxStore
import Testing

@testable import FluxCluster
@testable import FluxCommands
@testable import FluxRealtime

/// An ack is shown before its commit. If it is lost with the user's owner, open sessions return to the stored state (I5, I12).
@Suite struct LostAckTests {
    private struct Badge: Equatable {
        var mark: MessageID?
        var count: Int?
    }

    /// What a client shows that follows protocol 10.7 and gets no new message.
    private func badge(of channel: ChannelID, at client: TestClient) -> Badge {
        let entry = client.ready["read_state"]?["entries"]?.arrayValue?.first { $0.id == channel }
        var badge = Badge(mark: entry?["last_message_id"]?.snowflakeValue, count: entry?["mention_count"]?.intValue)
        for event in client.dispatches where event.body["channel_id"]?.snowflakeValue == channel {
            guard var id = event.body["message_id"]?.snowflakeValue else { continue }
            if event.kind == .messageAck, event.body["manual"] != true { id = max(id, badge.mark ?? id) }
            badge = Badge(mark: id, count: event.body["mention_count"]?.intValue ?? 0)
        }
        return badge
    }

    /// Sessions have been shown the mark, so the actor stores it even if the client does not retry.
    @Test(arguments: [true, false]) func aRefusedAckIsStoredLater(clientRetries: Bool) async throws {
        try await TestNode.run { node in
            let (writer, reader) = (try await node.person("writer"), try await node.person("reader"))
            let guild = try await node.guild(of: writer)
            try await node.join(reader, guild, by: writer)
            let message = try await node.say("hello", in: guild.channel, as: writer).id
            func alter(_ name: String, _ change: String) async throws {
                try await node.database.run(Statement(PreparedQuery(name, "ALTER TABLE read_states \(change)")))
            }
            try await alter("test.refuse", "ADD CONSTRAINT refuses CHECK (false) NOT VALID")
            for _ in 0..<2 {
                await #expect(throws: APIError.self) {
                    try await node.act(.acknowledge(guild.channel, message), as: reader)
                }
            }
            try await alter("test.accept", "DROP CONSTRAINT refuses")
            func stored() async throws -> [MessageID?] {
                try await ReadStates(node.database).list(of: reader.userID).map(\.state.lastMessageID)
            }
            if clientRetries {
                try await node.act(.acknowledge(guild.channel, message), as: reader)
            } else {
                while try await stored().isEmpty { try await Task.sleep(for: .milliseconds(50)) }
            }
            #expect(try await stored() == [message])
        }
    }

    enum Loss: CaseIterable { case read, markedUnread, directMarkedUnread }

    @Test(arguments: Loss.allCases) func anOpenSessionShowsWhatANewOneShows(loss: Loss) async throws {
        try await TestCluster.run(nodes: 2) { cluster in
            let (home, edge) = (cluster.nodes[0], cluster.nodes[1])
            var reader = try await edge.person("reader")
            while try cluster.owner(of: Slot(of: reader.userID)) != 0 {
                reader = try await edge.person("p\(try edge.realtime.mintID())")
            }
            let writer = try await edge.person("writer")
            let guild = try await edge.guild(of: writer)
            try await edge.join(reader, guild, by: writer)
            let channels = [
                guild.channel, try await edge.room(in: guild.id, by: writer),
                try await edge.direct(writer, with: reader),
            ]
            // In each channel, two of three mentions are read.
            var messages: [[MessageID]] = []
            for channel in channels {
                var ids: [MessageID] = []
                for _ in 0..<3 { ids.append(try await edge.say("<@\(reader.userID)>", in: channel, as: writer).id) }
                try await edge.act(.acknowledge(channel, ids[1]), as: reader)
                messages.append(ids)
            }
            let stored = messages.map { Badge(mark: $0[1], count: 1) }
            let open = TestClient(node: edge, caller: reader, loop: 0)
            try await open.identify(watch: [guild.channel])

            let all = zip(channels, messages).map { ["channel_id": JSON($0), "message_id": JSON($1[2])] as JSON }
            let (operation, body): (UserOperation, JSON) =
                switch loss {
                case .read: (.acknowledgeMany, ["read_states": .array(all)])
                case .markedUnread: (.acknowledge(channels[1], messages[1][0]), ["manual": true])
                case .directMarkedUnread: (.acknowledge(channels[2], messages[2][0]), ["manual": true])
                }
            // The owner does not know that its lease is gone, so it shows the ack and cannot commit it. The caller dies with it.
            let slot = Slot(of: reader.userID)
            _ = try await edge.takeLeases([slot])
            let call = Task { [reader] in try await home.act(operation, body, as: reader) }
            defer { call.cancel() }
            await open.until(.messageAck, count: loss == .read ? channels.count : 1)
            #expect(channels.map { badge(of: $0, at: open) } != stored)
            try await cluster.takeOver(from: 0, by: 1)
            if !edge.system.owns(slot) { try await edge.acquire([slot]) }

            try await eventually("the ack is taken back") { channels.map { badge(of: $0, at: open) } == stored }
            let new = try await edge.connect(reader)
            #expect(channels.map { badge(of: $0, at: new) } == stored)
            #expect(open.closed == nil && open.broken == nil)
        }
    }
}
