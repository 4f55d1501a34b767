import FluxCore
import NIOCore
import NIOHTTP1

/// A request of the REST API.
struct RESTRequest: Sendable {
    var method: HTTPMethod
    /// Below the origin, with its query.
    var path: String
    /// Who asks.
    var token: String
    /// JSON.
    var body: [UInt8]?
}

/// An answer, whatever its status.
struct RESTAnswer: Sendable {
    let status: Int
    /// As it came. It is inflated only if somebody reads it, which would otherwise take the processor from the nodes.
    let body: [UInt8]
    var isCompressed = false

    private var plain: [UInt8] { isCompressed ? Inflation.gzipBody(body) ?? Array("damaged gzip".utf8) : body }
    /// The body; null when there is none.
    var json: JSON { (try? JSON.parse(plain)) ?? .null }
    /// The status and body, shortened for a report.
    var summary: String { "\(status) \(String(decoding: plain.prefix(200), as: UTF8.self))" }
}

/// Why there is no answer.
enum RESTFailure: Error, Sendable, Equatable {
    /// Nothing was sent: the node could not be reached.
    case unreachable
    /// The request's outcome is unknown: the connection ended, or no answer came in time.
    case unanswered
}
