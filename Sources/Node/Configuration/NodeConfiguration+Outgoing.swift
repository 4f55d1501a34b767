import FluxAPI
import FluxSecurity
import NIOCore
import NIOPosix

extension NodeConfiguration {
    /// The client for requests to other servers.
    package func outgoingHTTP(on group: any EventLoopGroup = MultiThreadedEventLoopGroup.singleton) -> OutgoingHTTP {
        OutgoingHTTP(group: group, allowedNetworks: AddressRanges(outgoingAllowedNetworks) ?? .none)
    }
}
