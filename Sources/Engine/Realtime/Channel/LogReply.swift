import FluxCore

/// The response to a request for a channel's events (protocol 10.5).
struct LogReply: Sendable {
    var events: [CachedEvent]
    var lastSequence: SequenceNumber
    var hasMore: Bool
    var isTruncated = false
    var rolledBackTo: SequenceNumber?
    /// The newest page, for a client that is far behind.
    var messages: [UInt8]?

    func encoded(epoch: Epoch) -> [UInt8] {
        var writer = JSONWriter(capacity: events.reduce(192 + (messages?.count ?? 0)) { $0 + $1.body.count + 48 })
        writer.beginObject()
        writer.key("events")
        writer.beginArray()
        for event in events {
            guard let kind = event.kind else { continue }
            writer.beginObject()
            writer.field("t", kind.name)
            writer.field("d", raw: event.body)
            writer.endObject()
        }
        writer.endArray()
        if let messages { writer.field("messages", raw: messages) }
        writer.field("last_seq", lastSequence)
        writer.field("epoch", epoch)
        writer.field("truncated", isTruncated)
        writer.field("has_more", hasMore)
        if let rolledBackTo { writer.field("rolled_back_to", rolledBackTo) }
        writer.endObject()
        return writer.bytes
    }
}
