import FluxCore

/// The reply to `ChannelOperation.expungeMany`: how many of the messages existed. Also the number of members of a prune.
public struct DeletedCount: TypedReply {
    public let count: Int

    package init(count: Int) { self.count = count }
    public init(json: JSON) throws(MalformedReply) { count = try json.required(\.intValue) }
    package var reply: CommandReply { .ok { $0.int(count) } }
}
