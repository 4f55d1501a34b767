import FluxAPI
import FluxSecurity

extension EdgeParts {
    /// A client for calls to other servers. Keep it: each one loads the system's certificates once.
    var outgoing: OutgoingHTTP {
        OutgoingHTTP(group: group, allowedNetworks: AddressRanges(configuration.outgoingAllowedNetworks) ?? .none)
    }
}
