import FluxCore
import FluxStore

/// All of a user's read marks, as a new owner has them. Sessions that may have missed some, or seen lost ones, correct theirs by it (I5, I12).
///
/// It travels in the user's stream as a MESSAGE_ACK for nobody. That names no channel, so an older node ignores it.
package struct OwnerMarks {
    private var marks: [ChannelID: (id: MessageID, version: Int64)] = [:]

    package init(_ marks: [ChannelID: (id: MessageID, version: Int64)]) { self.marks = marks }

    /// Nil if it is the body of another MESSAGE_ACK.
    init?(body: JSON) {
        guard let channels = body["channel_ids"]?.arrayValue else { return nil }
        var versions = body.elements("versions").makeIterator()
        for (channel, id) in zip(channels, body.elements("message_ids")) {
            let version = Int64(versions.next()?.intValue ?? 0)
            if let channel = channel.snowflakeValue, let id = id.snowflakeValue { marks[channel] = (id, version) }
        }
    }

    /// 58 bytes for each mark.
    package var body: [UInt8] {
        var writer = JSONWriter()
        writer.beginObject()
        writer.field("channel_ids", Array(marks.keys))
        writer.field("message_ids", marks.values.map(\.id))
        writer.key("versions")
        writer.beginArray()
        for mark in marks.values { writer.int(mark.version) }
        writer.endArray()
        writer.endObject()
        return writer.bytes
    }

    /// The owner's marks where a session's client may have others, by channel. 0 stands for none.
    func differences(from shown: SessionMarks) -> [(key: ChannelID, value: MessageID)] {
        var found: [ChannelID: MessageID] = [:]
        for (channel, mark) in marks
        where shown.marks[channel].map({ $0 != mark.id }) ?? (mark.version > shown.knownVersion) {
            found[channel] = mark.id
        }
        // At the limit, the owner may not have loaded a mark.
        for (channel, id) in shown.marks
        where marks[channel] == nil && id != MessageID(0) && marks.count < ReadStates.pageLimit {
            found[channel] = MessageID(0)
        }
        return found.sorted { $0.key < $1.key }
    }
}
