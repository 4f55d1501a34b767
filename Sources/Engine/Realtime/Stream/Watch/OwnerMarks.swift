import FluxCore
import FluxStore

/// All of a user's read marks, as an owner has them after the death of the one before. Sessions correct theirs by it (I5, I12).
///
/// It travels in the user's stream as a MESSAGE_ACK for nobody. That names no channel, so an older node ignores it.
struct OwnerMarks {
    private var marks: [ChannelID: MessageID] = [:]

    init(_ marks: [ChannelID: MessageID]) { self.marks = marks }

    /// Nil if it is the body of another MESSAGE_ACK.
    init?(body: JSON) {
        guard let channels = body["channel_ids"]?.arrayValue else { return nil }
        for (channel, id) in zip(channels, body.elements("message_ids")) {
            if let channel = channel.snowflakeValue { marks[channel] = id.snowflakeValue }
        }
    }

    /// 44 bytes for each mark.
    var body: [UInt8] {
        var writer = JSONWriter()
        writer.beginObject()
        writer.field("channel_ids", Array(marks.keys))
        writer.field("message_ids", Array(marks.values))
        writer.endObject()
        return writer.bytes
    }

    /// 0 if there is none; nil if the owner may not have loaded it.
    subscript(channel: ChannelID) -> MessageID? {
        marks[channel] ?? (marks.count < ReadStates.pageLimit ? MessageID(0) : nil)
    }
}

extension WatchRouter {
    /// Sets each mark that differs to the owner's. An ack is shown before its commit, so it may be lost.
    func correct(_ list: WatchList, of subscriber: any StreamSubscriber, by marks: OwnerMarks) {
        let ownMarks = list.ownMarks
        for (channel, shown) in list.marks.sorted(by: { $0.key < $1.key }) {
            guard let kept = marks[channel], kept != shown else { continue }
            if shown > kept, ownMarks.contains(where: { $0.channelID == channel }) {
                // That mark is on its way to the owner. If its message is retracted, the owner's counts.
                if kept != MessageID(0) { list.mark(kept, in: channel, by: .ack) }
                continue
            }
            var ack = ReadAck(channelID: channel, messageID: kept, isManual: true)
            ack.guildID = list.threadGuilds[channel]
            subscriber.receive(.correctedMark(kept, in: channel))
            acknowledged(ack, for: list)
        }
    }
}
