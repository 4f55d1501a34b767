import FluxAPI
import FluxCore
import FluxSecurity

/// `GET /proxyz`: tells `AddressCheck` how its request arrived.
enum ProxyRoute {
    static let path = "/proxyz"

    /// Tells servers apart without showing a cluster's id.
    static func mark(of cluster: ClusterID) -> String {
        Hexadecimal.encode(Array(Digest.sha256(cluster.bytes).prefix(8)))
    }

    static func register(in routes: RouteTable, cluster: ClusterID) {
        let mark = mark(of: cluster)
        routes.addAtRoot(.get, path) { call in
            let forwarded = call.request.headers.filter { $0.name.canonicalName == "x-forwarded-for" }
                .flatMap { $0.value.split { $0 == "," || $0 == " " } }
            let isBelieved = forwarded.contains {
                ClientAddress(Endpoint(String($0))?.host ?? String($0)) == call.context.clientAddress
            }
            let body: JSON = [
                "server": .string(mark), "client": .string(call.context.clientAddress.description),
                "forwarded_for": forwarded.isEmpty ? "absent" : isBelieved ? "believed" : "ignored",
            ]
            var answer = Answer.json(body.encoded())
            answer.headers[.cacheControl] = "no-store"
            return answer
        }
    }
}
