import FluxAPI
import FluxCore
import FluxSecurity

/// `GET /proxyz`: tells `AddressCheck` how its request arrived.
package enum ProxyRoute {
    package static let path = "/proxyz"

    /// Tells servers apart without showing a cluster's id.
    package static func mark(of cluster: ClusterID) -> String {
        Hexadecimal.encode(Array(Digest.sha256(cluster.bytes).prefix(8)))
    }

    static func register(in routes: RouteTable, cluster: ClusterID) {
        let mark = mark(of: cluster)
        routes.addAtRoot(.get, path) { request in
            let body: JSON = ["server": .string(mark), "client": .string(request.context.clientAddress.description)]
            var response = APIResponse.json(body.encoded())
            response.headers[.cacheControl] = "no-store"
            return response
        }
    }
}
