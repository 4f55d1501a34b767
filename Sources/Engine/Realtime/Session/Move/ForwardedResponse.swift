import FluxCluster
import FluxCore

/// The answer to a send from a session that has moved.
package struct ForwardedResponse: Sendable, Equatable {
    /// The send's place among those of its channel.
    var send: UInt64
    var channelID: ChannelID
    /// The `d` of op 101.
    var body: [UInt8]
}

extension ForwardedResponse: WireCodable {
    package func encode(to writer: inout WireWriter) {
        writer.unsigned(send)
        writer.value(channelID)
        writer.byteArray(body)
    }

    package init(from reader: inout WireReader) throws(WireError) {
        self.init(send: try reader.unsigned(), channelID: try reader.value(), body: try reader.byteArray())
    }
}
