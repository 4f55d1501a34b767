import FluxSecurity
import NIOCore

/// Refuses to connect to an address that the policy does not allow.
///
/// It judges the very address that the socket is given, so a name cannot resolve differently between the check and the connection.
final class DestinationGuard: ChannelOutboundHandler {
    typealias OutboundIn = NIOAny

    private let policy: DestinationPolicy

    init(_ policy: DestinationPolicy) { self.policy = policy }

    func connect(context: ChannelHandlerContext, to address: SocketAddress, promise: EventLoopPromise<Void>?) {
        if policy.allows(ClientAddress(address)) {
            context.connect(to: address, promise: promise)
        } else {
            promise?.fail(OutgoingError.privateAddress)
        }
    }
}
