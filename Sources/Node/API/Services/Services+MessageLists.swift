import FluxCommands
import FluxCore
import Hummingbird
import NIOCore

/// Lists of messages. Libraries take a short page for the last one, so a list is never cut. One that is too large for an actor's reply
/// is streamed instead, and the node holds one of its messages at a time (protocol 3.7).
extension Services {
    /// Bytes of messages that a list from several channels holds. Further ones are fetched again while the response is sent.
    static let heldListBytes = 1 << 20

    /// One element of a list.
    struct ListedMessage: Sendable {
        let channel: ChannelID
        let id: MessageID
        /// Nil if it has still to be fetched.
        var body: [UInt8]?
        /// In lists of pins and bookmarks, the element is an object of this member and the message.
        var beside: (key: StaticString, value: JSON)?
    }

    /// Answers with a channel's history or pins.
    func list(_ operation: ChannelOperation, on channel: ChannelID, _ request: APIRequest) async throws -> APIResponse {
        let reply = try await channelReply(operation, on: channel, request, body: MessageOutline.accepted)
        guard reply.status == MessageOutline.status else { return APIResponse(reply) }
        return try stream(outline: reply, of: channel, for: Caller(request.credential))
    }

    /// Answers with the messages that a `MessageOutline` names.
    func stream(outline reply: CommandReply, of channel: ChannelID, for caller: Caller) throws -> APIResponse {
        let outline = try MessageOutline(reply)
        let messages = outline.ids.enumerated().map { index, id in
            ListedMessage(
                channel: channel, id: id, beside: outline.pinnedAt.map { ("pinned_at", .string($0[index].iso8601)) })
        }
        guard outline.pinnedAt != nil else { return stream(messages, for: caller) }
        return stream(messages, opening: #"{"items":["#, closing: #"],"has_more":\#(outline.hasMore)}"#, for: caller)
    }

    /// A message as the caller sees it; nil if it is gone, or hidden from them.
    func visibleMessage(_ id: MessageID, in channel: ChannelID, _ request: APIRequest) async throws -> [UInt8]? {
        try await visibleMessage(id, in: channel, for: Caller(request.credential))
    }

    private func visibleMessage(_ id: MessageID, in channel: ChannelID, for caller: Caller) async throws -> [UInt8]? {
        let command = ChannelCommand(caller: caller, idempotencyKey: .newIdempotencyKey(), operation: .message(id))
        return try await unlessHidden { try await owners.perform(command, on: channel).body }
    }

    /// A failure after the head was sent breaks the response off, so that no client takes a part for the whole.
    func stream(_ messages: [ListedMessage], opening: String = "[", closing: String = "]", for caller: Caller)
        -> APIResponse
    {
        let body = ResponseBody { output in
            try await output.write(ByteBuffer(string: opening))
            var separator = ""
            for message in messages {
                var fetched = message.body
                if fetched == nil { fetched = try await visibleMessage(message.id, in: message.channel, for: caller) }
                guard let fetched else { continue }
                var buffer = ByteBuffer(string: separator)
                if let (key, value) = message.beside {
                    var writer = JSONWriter()
                    writer.beginObject()
                    writer.field(key, value)
                    writer.field("message", raw: fetched)
                    writer.endObject()
                    buffer.writeBytes(writer.bytes)
                } else {
                    buffer.writeBytes(fetched)
                }
                try await output.write(buffer)
                separator = ","
            }
            try await output.write(ByteBuffer(string: closing))
            try await output.finish(nil)
        }
        return APIResponse(status: 200, headers: [.contentType: "application/json"], body: body)
    }
}
