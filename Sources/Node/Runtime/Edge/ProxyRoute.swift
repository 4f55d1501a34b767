import FluxCore
import FluxSecurity

/// `GET /proxyz`: tells `AddressCheck` how its request arrived.
package enum ProxyRoute {
    package static let path = "/proxyz"

    /// Tells servers apart without showing a cluster's id.
    package static func mark(of cluster: ClusterID) -> String {
        Hexadecimal.encode(Array(Digest.sha256(cluster.bytes).prefix(8)))
    }

}
