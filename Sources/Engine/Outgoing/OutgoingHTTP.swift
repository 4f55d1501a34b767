import FluxSecurity
import Logging
import NIOCore
import NIOHTTP1
import NIOPosix

/// The HTTP client for calls to other servers. Its copies share their idle connections.
///
/// Only idempotent requests reuse a connection. If that fails before a response, the request is sent once more on a new one. Any other
/// request has a connection of its own and is never repeated. Only `download` follows redirects. Callers limit how many requests
/// they run at once.
public struct OutgoingHTTP: Sendable {
    private let router: OutgoingRouter
    private let refusal: @Sendable () -> String?
    /// For the addresses that users choose, and for the operator's.
    private let guarded, unguarded: CurlClient

    /// - Parameters:
    ///   - allowedNetworks: private networks that users' addresses may lead to.
    ///   - authoritiesPEM: certificates that are trusted instead of the system's.
    ///   - logger: gets the failures of the proxy, at most one a minute.
    ///   - refusal: while it gives a reason, every request fails with that, and nothing is sent.
    public init(
        group: any EventLoopGroup = MultiThreadedEventLoopGroup.singleton, allowedNetworks: AddressRanges = .none,
        authoritiesPEM: [UInt8]? = nil, proxy: OutgoingProxy? = nil, logger: Logger? = nil,
        refusal: @escaping @Sendable () -> String? = { nil }
    ) {
        self.refusal = refusal
        let devices = (try? System.enumerateDevices()) ?? []
        let policy = DestinationPolicy(allowed: allowedNetworks, own: Set(devices.map { ClientAddress($0.address) }))
        let authorities = authoritiesPEM.map { pem in
            Result { try TLSContext(TLSConfiguration(role: .client(authoritiesPEM: pem))) }
        }
        guarded = CurlClient(group: group, policy: policy, authorities: authorities)
        unguarded = CurlClient(group: group, authorities: authorities)
        router = OutgoingRouter(group: group, proxy: proxy, logger: logger)
    }

    /// An active channel through the proxy, for another protocol than HTTP. Nil if the host is reached directly.
    /// The host must be the operator's choice, because it passes no guard.
    package func tunnel(toHost host: String, port: Int) async throws -> (any NIOCore.Channel)? {
        if let reason = refusal() { throw OutgoingError.failed(reason) }
        guard let tunnel = try await router.tunnel(toHost: host, port: port, until: .now() + Handshake.timeout)
        else { return nil }
        try await tunnel.channel.eventLoop.submit { tunnel.finish() }.get()
        try await tunnel.channel.setOption(.autoRead, value: true).get()
        return tunnel.channel
    }

    /// Sends the request and reads the whole response. Cancelling the task closes the connection.
    public func send(_ request: OutgoingRequest) async throws(OutgoingError) -> OutgoingResponse {
        try await send(request) { _ in .whole(atMost: request.sizeLimit) }
    }

    /// - Parameters:
    ///   - bodyLimit: gets the response's head.
    ///   - drain: gets the body so far after each piece, and may empty it.
    package func send(
        _ request: OutgoingRequest, bodyLimit: (OutgoingResponse) -> BodyLimit,
        drain: (inout [UInt8]) async throws -> Void = { _ in }
    ) async throws(OutgoingError) -> OutgoingResponse {
        if let reason = refusal() { throw .failed(reason) }
        let deadline = NIODeadline.now() + TimeAmount(request.timeLimit)
        do {
            let (transfer, head) = try await begin(request, until: deadline)
            defer { transfer.cancel() }
            return try await withTaskCancellationHandler {
                try await Self.response(head, transfer, until: deadline, limit: bodyLimit, drain: drain)
            } onCancel: {
                transfer.cancel()
            }
        } catch {
            throw NIODeadline.now() >= deadline ? .timedOut : Self.reason(error)
        }
    }

    /// Sends the request by the first route that connects, and waits for the response's head.
    private func begin(
        _ request: OutgoingRequest, until deadline: NIODeadline
    ) async throws -> (HTTPTransfer, HTTPTransfer.Head) {
        let (client, address) = (request.chosenBy == .user ? guarded : unguarded, request.address)
        var first: OutgoingError?
        for route in try await router.routes(to: address, policy: client.policy, until: deadline) {
            var attempt = HTTPTransfer.Request(
                request.method, address, headers: request.fields, body: .bytes(request.body),
                connection: request.isRepeatable ? .any : .own, connectTime: deadline - .now())
            attempt.route = route
            do {
                return try await Self.begin(attempt, with: client, until: deadline)
            } catch let failure as TransferFailure where !failure.wasConnected {
                let host = route.address ?? address.host
                let reported = failure.proxyFailure.map { router.report($0, host: host, port: address.port) }
                first = first ?? reported ?? Self.reason(failure)
            }
        }
        throw first ?? OutgoingError.privateAddress
    }

    /// Repeats the request on a new connection if an idle one has failed.
    private static func begin(
        _ request: HTTPTransfer.Request, with client: CurlClient, until deadline: NIODeadline
    ) async throws -> (HTTPTransfer, HTTPTransfer.Head) {
        try Task.checkCancellation()
        guard NIODeadline.now() < deadline else { throw OutgoingError.timedOut }
        let transfer = client.start(request)
        do {
            let head = try await withTaskCancellationHandler {
                try await transfer.head(until: deadline)
            } onCancel: {
                transfer.cancel()
            }
            // Some servers send a 408 when they close an idle connection.
            guard head.isReused, head.status == 408 else { return (transfer, head) }
            transfer.cancel()
        } catch let failure as TransferFailure where failure.wasReused {}
        var repeated = request
        repeated.connection = .new
        return try await begin(repeated, with: client, until: deadline)
    }

    private static func response(
        _ head: HTTPTransfer.Head, _ transfer: HTTPTransfer, until deadline: NIODeadline,
        limit choose: (OutgoingResponse) -> BodyLimit, drain: (inout [UInt8]) async throws -> Void
    ) async throws -> OutgoingResponse {
        var response = OutgoingResponse(status: head.status, headers: head.headers, body: [])
        let limit = choose(response)
        while true {
            // A quick server never lets the transfer wait, so its timeout would not fire.
            guard NIODeadline.now() < deadline else { throw OutgoingError.timedOut }
            switch limit {
            case .whole(let most) where response.body.count > most:
                throw OutgoingError.tooLarge(most)
            case .prefix(let count) where response.body.count >= count:
                response.body.removeLast(response.body.count - count)
                return response
            default: break
            }
            guard let bytes = try await transfer.next(until: deadline) else { return response }
            response.body += bytes.readableBytesView
            try await drain(&response.body)
        }
    }

    private static func reason(_ error: any Error) -> OutgoingError {
        switch error {
        case let error as OutgoingError: error
        case let failure as TransferFailure where failure.isPrivateAddress: .privateAddress
        case let failure as TransferFailure where failure.isTimeout: .timedOut
        default: .failed("\(error)")
        }
    }
}
