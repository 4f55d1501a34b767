import NIOHTTP1

/// One request to another server, with its limits.
public struct OutgoingRequest: Sendable {
    /// The source of an address.
    public enum Chooser: Sendable {
        /// Anybody but the operator. The address must not lead into the operator's network.
        case user
        /// The configuration or the command line. The address may lead anywhere.
        case `operator`
    }

    public var method: HTTPMethod
    public var address: WebAddress
    /// `Host` and `Content-Length` are added.
    public var headers: [(String, String)]
    public var body: [UInt8]
    public var chosenBy: Chooser
    /// The time from looking up the name to the last byte of the response.
    public var timeLimit: Duration
    /// The most bytes of the response's body.
    public var sizeLimit: Int
    /// Marks a request that may be repeated although its method is neither GET nor HEAD.
    package var isIdempotent = false

    public init(
        _ method: HTTPMethod = .GET, _ address: WebAddress, headers: [(String, String)] = [], body: [UInt8] = [],
        chosenBy: Chooser, timeLimit: Duration = .seconds(10), sizeLimit: Int = 1 << 20
    ) {
        self.method = method
        self.address = address
        self.headers = headers
        self.body = body
        self.chosenBy = chosenBy
        self.timeLimit = timeLimit
        self.sizeLimit = sizeLimit
    }

    /// Whether sending it twice does no harm.
    var isRepeatable: Bool { method == .GET || method == .HEAD || isIdempotent }

    var fields: HTTPHeaders {
        var fields = HTTPHeaders(headers)
        if !fields.contains(name: "User-Agent") { fields.add(name: "User-Agent", value: "Flux") }
        return fields
    }
}

/// A complete response of any status.
public struct OutgoingResponse: Sendable {
    public var status: Int
    public var headers: HTTPHeaders
    public var body: [UInt8]
}

/// The reason why a request has no response. It never names the path, which may be a secret.
public enum OutgoingError: Error, Sendable, Equatable, CustomStringConvertible {
    /// The host is inside the operator's network. Nothing was sent to it.
    case privateAddress
    case timedOut
    /// The body has more than so many bytes.
    case tooLarge(Int)
    /// The name, the connection, TLS or HTTP failed.
    case failed(String)

    public var description: String {
        switch self {
        case .privateAddress: "The address is in a private network that outgoing.allowed_networks does not list."
        case .timedOut: "The server did not answer in time."
        case .tooLarge(let limit): "The answer is longer than \(limit) bytes."
        case .failed(let reason): "The request failed: \(reason)."
        }
    }
}
