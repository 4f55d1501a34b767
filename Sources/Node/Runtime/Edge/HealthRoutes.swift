import FluxAPI
import HTTPTypes

/// Health on the client port, in the words of the admin port: a load balancer stands where only clients' ports are reached.
/// Anyone may ask; what is answered is no secret.
struct HealthRoutes: Sendable {
    /// The answer of a process that lives.
    static let alive = Array(#"{"alive":true}"#.utf8)

    let readiness: Readiness

    func register(in routes: RouteTable) {
        routes.addAtRoot(.get, "/livez") { _ in Self.respond(Self.alive) }
        routes.addAtRoot(.get, "/readyz") { [readiness] _ in
            Self.respond(readiness.encoded(), status: readiness.isReady ? 200 : 503)
        }
    }

    /// Builds an answer that must not be cached: a stale health status is useless.
    private static func respond(_ bytes: [UInt8], status: Int = 200) -> APIResponse {
        var response = APIResponse.json(bytes, status: status)
        response.headers[.cacheControl] = "no-store"
        return response
    }
}
