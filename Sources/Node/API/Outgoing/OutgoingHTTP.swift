import FluxSecurity
import NIOConcurrencyHelpers
import NIOCore
import NIOHTTP1
import NIOPosix

/// The HTTP client for calls to other servers. Each request has a connection of its own.
///
/// Only `download` follows redirects, and nothing is repeated. Callers limit how many requests they run at once.
public struct OutgoingHTTP: Sendable {
    private let group: any EventLoopGroup
    private let policy: DestinationPolicy
    private let authoritiesPEM: [UInt8]?
    /// Made by the first request that needs it, because the system's certificates take time and memory.
    private let tls = NIOLockedValueBox<TLSContext?>(nil)

    /// - Parameters:
    ///   - allowedNetworks: private networks that users' addresses may lead to.
    ///   - authoritiesPEM: certificates that are trusted instead of the system's.
    public init(
        group: any EventLoopGroup = MultiThreadedEventLoopGroup.singleton, allowedNetworks: AddressRanges = .none,
        authoritiesPEM: [UInt8]? = nil
    ) {
        self.group = group
        self.authoritiesPEM = authoritiesPEM
        let devices = (try? System.enumerateDevices()) ?? []
        policy = DestinationPolicy(allowed: allowedNetworks, own: Set(devices.map { ClientAddress($0.address) }))
    }

    /// Sends the request and reads the whole response. Cancelling the task closes the connection.
    public func send(_ request: OutgoingRequest) async throws(OutgoingError) -> OutgoingResponse {
        try await send(request) { _ in .whole(atMost: request.sizeLimit) }
    }

    /// As `send`, but the body of a 200 goes to the spool as it arrives. Throws `OutgoingError`, or what the spool throws.
    package func fetch(_ request: OutgoingRequest, into spool: UploadSpool) async throws -> (
        status: Int, content: UploadedContent?
    ) {
        var writer = try spool.begin()
        var (size, failure) = (0, (any Error)?.none)
        let response: OutgoingResponse
        do {
            response = try await send(request) {
                $0.status == 200 ? .whole(atMost: .max) : .prefix(0)
            } drain: { body in
                size += body.count
                guard size <= request.sizeLimit else { throw OutgoingError.tooLarge(request.sizeLimit) }
                do { try await writer.append(ByteBuffer(bytes: body)) } catch {
                    failure = error
                    throw error
                }
                body = []
            }
        } catch { throw failure ?? error }
        guard response.status == 200 else { return (response.status, nil) }
        return (response.status, try await writer.finish())
    }

    /// - Parameters:
    ///   - bodyLimit: gets the response's head.
    ///   - drain: gets the body so far after each piece, and may empty it.
    func send(
        _ request: OutgoingRequest, bodyLimit: (OutgoingResponse) -> BodyLimit,
        drain: (inout [UInt8]) async throws -> Void = { _ in }
    ) async throws(OutgoingError) -> OutgoingResponse {
        let limit = TimeAmount(request.timeLimit)
        let deadline = NIODeadline.now() + limit
        do {
            let connection = try await ClientConnection.open(
                host: request.address.host, port: request.address.port,
                tls: request.address.isSecure ? try context() : nil, group: group,
                policy: request.chosenBy == .user ? policy : nil, timeout: limit)
            let timeout = connection.close(at: deadline)
            defer {
                timeout.cancel()
                connection.close()
            }
            return try await withTaskCancellationHandler {
                try await connection.send(.head(request.head))
                if !request.body.isEmpty {
                    try await connection.send(.body(.byteBuffer(ByteBuffer(bytes: request.body))))
                }
                // A quick server has answered and closed by now, and the end of the request has no bytes.
                try? await connection.send(.end(nil))
                let response = try await Self.response(from: connection, limit: bodyLimit, drain: drain)
                // A body without a length ends with its connection, also where this side has closed that.
                try Task.checkCancellation()
                guard NIODeadline.now() < deadline else { throw OutgoingError.timedOut }
                return response
            } onCancel: {
                connection.close()
            }
        } catch {
            throw NIODeadline.now() >= deadline ? .timedOut : Self.reason(error)
        }
    }

    private func context() throws -> TLSContext {
        try tls.withLockedValue { kept in
            let context = try kept ?? TLSContext(TLSConfiguration(role: .client(authoritiesPEM: authoritiesPEM)))
            kept = context
            return context
        }
    }

    private static func response(
        from connection: ClientConnection, limit choose: (OutgoingResponse) -> BodyLimit,
        drain: (inout [UInt8]) async throws -> Void
    ) async throws -> OutgoingResponse {
        var response = OutgoingResponse(status: 0, headers: [:], body: [])
        var limit = BodyLimit.whole(atMost: 0)
        while true {
            switch try await connection.next(hasTimeout: false) {
            case .head(let head):
                response.status = Int(head.status.code)
                response.headers = head.headers
                limit = choose(response)
            case .body(let bytes):
                response.body += bytes.readableBytesView
                try await drain(&response.body)
            case .end:
                return response
            }
            switch limit {
            case .whole(let most) where response.body.count > most:
                throw OutgoingError.tooLarge(most)
            case .prefix(let count) where response.body.count >= count:
                response.body.removeLast(response.body.count - count)
                return response
            default: break
            }
        }
    }

    private static func reason(_ error: any Error) -> OutgoingError {
        switch error {
        case let error as OutgoingError:
            return error
        case let error as NIOConnectionError:
            // A name may have several addresses. The failure of one that was tried says more than the refusal of another.
            let reasons = error.connectionErrors.map { reason($0.error) }
            return reasons.first { $0 != .privateAddress } ?? reasons.first ?? .failed("the host name is unknown")
        default:
            return .failed(ConnectionFailure.reason(of: error))
        }
    }
}
