import FluxCluster
import FluxCore

/// The answer to a send from a session that has moved.
package struct ForwardedResponse: WireStruct, Equatable {
    /// The send's place among those of its channel.
    var send: UInt64
    var channelID: ChannelID
    /// The `d` of op 101.
    var body: [UInt8]
}
