import FluxCore
import FluxStore

/// How far the user has read (protocol 9.2), and letting others know (10.3).
extension UserState {
    /// The most channels of one bulk ack.
    static let bulkLimit = 100

    /// Body: `mention_count`, `manual`. Only forward, unless by hand.
    func acknowledge(
        _ messageID: MessageID, in channelID: ChannelID, _ body: JSON, _ planning: UserPlanning
    ) throws(APIError) -> UserPlan {
        var reader = BodyReader(body == .null ? .object(JSONObject()) : body)
        let isManual = reader.bool("manual").value ?? false
        let count = reader.integer("mention_count", in: 0...1_000_000).value ?? 0
        try reader.finish()
        let changes = changes(
            reading: messageID, in: channelID, markedCount: isManual ? count : 0, isManual: isManual, planning)
        return UserPlan(
            changes: changes,
            reply: .ok { writer in
                writer.beginObject()
                writer.nullField("token")
                writer.endObject()
            })
    }

    /// Body: `read_states`, 1 to 100 of `channel_id`, `message_id`. Of several of one channel the furthest counts; channels
    /// that the user is not in (any more) are passed over.
    func acknowledgeMany(_ body: JSON, _ planning: UserPlanning) throws(APIError) -> UserPlan {
        var reader = BodyReader(body)
        let list = reader.require("read_states", reader.list("read_states", count: 1...Self.bulkLimit)) ?? []
        for (index, element) in list.enumerated() {
            var inner = BodyReader(element, path: ["read_states", String(index)])
            _ = inner.require("channel_id", inner.snowflake("channel_id"))
            _ = inner.require("message_id", inner.snowflake("message_id"))
            reader.merge(inner)
        }
        try reader.finish()
        var furthest: [ChannelID: MessageID] = [:]
        for (channelID, messageID) in Self.acknowledgements(in: body) where !planning.unreachable.contains(channelID) {
            furthest[channelID] = max(messageID, furthest[channelID] ?? messageID)
        }
        return UserPlan(
            changes: furthest.sorted { $0.key < $1.key }.flatMap { channelID, messageID in
                changes(reading: messageID, in: channelID, markedCount: 0, isManual: false, planning)
            })
    }

    /// A user's acks form a log under the user's id, numbered by their versions. So a relay knows the last one that it has passed on.
    package var ackHead: ChannelHead { ChannelHead(channelID: userID, sequence: markVersion, epoch: 0) }

    /// The mark of a change's last event.
    package func streamMark(of kind: EventKind, version: UInt64) -> StreamMark {
        kind == .messageAck ? .headAndVersion(ackHead, version: version) : .version(version)
    }

    /// One MESSAGE_ACK for each mark that has changed after a version. It is a correction if the mark may have gone back.
    func acks(after version: Int64) -> [StreamEvent] {
        readMarks.values.filter { $0.version > version }.sorted { $0.channelID < $1.channelID }.map { mark in
            var mark = mark
            if mark.rewoundAt > version { (mark.version, mark.rewoundAt) = (0, 0) }
            return StreamEvent(kind: .messageAck, body: mark.event.body)
        }
    }

    /// How far the others of a DM have read, without those who are not to be seen.
    func listReceipts(_ planning: UserPlanning) -> UserPlan {
        let visible =
            settings.readReceipts
            ? planning.receipts.filter { $0.userID != userID && !hasBlocked($0.userID) } : []
        return UserPlan(
            reply: .ok { writer in
                writer.beginArray()
                for receipt in visible {
                    writer.beginObject()
                    receipt.writeFields(to: &writer)
                    writer.endObject()
                }
                writer.endArray()
            })
    }

    /// The channels and messages of a bulk ack, those that can be read.
    static func acknowledgements(in body: JSON) -> [(channelID: ChannelID, messageID: MessageID)] {
        (body["read_states"]?.arrayValue ?? []).prefix(bulkLimit).compactMap { element in
            guard let channelID = element["channel_id"]?.snowflakeValue,
                let messageID = element["message_id"]?.snowflakeValue
            else { return nil }
            return (channelID, messageID)
        }
    }

    private func changes(
        reading messageID: MessageID, in channelID: ChannelID, markedCount: Int, isManual: Bool,
        _ planning: UserPlanning
    ) -> [UserChange] {
        // An id from the future stands for nothing in a channel that is empty or hidden.
        guard planning.newestMessages[channelID] != MessageID(0),
            let mark = mark(
                planning.written(messageID, in: channelID), in: channelID, markedCount: markedCount,
                isManual: isManual, at: planning.now)
        else { return [] }
        return [.read(mark)] + [receipt(for: mark, planning)].compactMap(\.self)
    }

    /// The new mark; nil where it would not change anything.
    private func mark(
        _ messageID: MessageID, in channelID: ChannelID, markedCount: Int, isManual: Bool, at now: Timestamp
    ) -> ReadMark? {
        let former = readMarks[channelID]
        let isForward = messageID > former?.lastMessageID ?? Snowflake(0)
        let clears = messageID == former?.lastMessageID && (former?.markedCount ?? 0) > 0
        guard isManual || isForward || clears else { return nil }
        let version = max(max(former?.version ?? 0, markVersion) + 1, now.milliseconds)
        return ReadMark(
            channelID: channelID, lastMessageID: messageID, markedCount: markedCount, version: version,
            rewoundAt: isManual ? version : former?.rewoundAt ?? 0)
    }

    /// Returns the receipt for the DM's other recipients, if any of them may see it.
    private func receipt(for mark: ReadMark, _ planning: UserPlanning) -> UserChange? {
        guard settings.readReceipts, !mark.isManual, !isMessageRequest(mark.channelID),
            let channel = planning.directChannels[mark.channelID], !channel.kind.isOfGuild,
            channel.recipients.contains(userID), let seq = planning.sequences[mark.lastMessageID]
        else { return nil }
        let recipients = channel.recipients.filter { $0 != userID && !isBlocked(with: $0) }
        guard !recipients.isEmpty else { return nil }
        return .receipt(
            Receipt(
                channelID: mark.channelID, userID: userID, messageID: mark.lastMessageID, seq: seq,
                readAt: planning.now),
            to: recipients)
    }
}

extension UserPlanning {
    /// An id that is acknowledged, or the newest one of the channel where no message has it yet: a client's clock may be wrong, and
    /// what is written later is unread.
    func written(_ id: MessageID, in channelID: ChannelID) -> MessageID {
        newestMessages[channelID].map { min(id, $0) } ?? id
    }
}
