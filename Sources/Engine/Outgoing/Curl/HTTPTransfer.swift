import CCurl
import FluxSecurity
import NIOConcurrencyHelpers
import NIOCore
import NIOHTTP1

/// Starts HTTP transfers. Only those of one client share connections, so each connection has passed the same guard and authorities.
package final class CurlClient: Sendable {
    let policy: DestinationPolicy?
    private let authorities: Result<TLSContext, any Error>?
    fileprivate let group: any EventLoopGroup

    /// - Parameters:
    ///   - group: runs the timeouts.
    ///   - policy: the addresses that a host may resolve to; nil allows all.
    ///   - authorities: trusted instead of the system's.
    package init(
        group: any EventLoopGroup, policy: DestinationPolicy? = nil, authorities: Result<TLSContext, any Error>? = nil
    ) {
        (self.group, self.policy, self.authorities) = (group, policy, authorities)
    }

    /// The caller reads the transfer to its end, or cancels it.
    package func start(_ request: HTTPTransfer.Request) -> HTTPTransfer {
        let transfer = HTTPTransfer(client: self)
        var request = request
        do {
            guard request.isWellFormed else { throw TransferFailure(reason: "a header has a forbidden character") }
            if request.route.proxy?.isSecure == true { request.trust.append(try TLSContext.system.get()) }
            if request.address.isSecure { request.trust.append(try (authorities ?? TLSContext.system).get()) }
            CurlLoop.post(.start(request), for: transfer)
        } catch {
            transfer.end(with: TransferFailure(reason: "\(error)"))
        }
        return transfer
    }
}

/// One HTTP request and its response, as the task that makes it sees them. For one task at a time.
///
/// Each direction buffers about 128 KiB, so a slow reader holds back the server, and a slow server the writer. A wait that passes its deadline
/// ends the transfer. Cancelling the task does not: call `cancel`.
package final class HTTPTransfer: Sendable {
    package struct Request: Sendable {
        package enum Body: Sendable {
            case bytes([UInt8])
            /// So many bytes, which `send` gives.
            case streamed(Int)
        }

        package enum Connection: Sendable {
            /// An idle one will do. The server may close it at any moment, and the request is then sent again.
            case any
            case new
            /// A new one that is closed afterwards. The request is sent at most once.
            case own
        }

        let method: HTTPMethod
        let address: WebAddress
        let headers: HTTPHeaders
        let body: Body
        var connection: Connection
        let connectTime: TimeAmount
        var route = OutgoingRoute()
        var trust: [TLSContext] = []

        /// - Parameter headers: `Host` and `Content-Length` are added.
        package init(
            _ method: HTTPMethod, _ address: WebAddress, headers: HTTPHeaders, body: Body = .bytes([]),
            connection: Connection, connectTime: TimeAmount = .seconds(10)
        ) {
            (self.method, self.address, self.headers, self.body) = (method, address, headers, body)
            (self.connection, self.connectTime) = (connection, connectTime)
        }

        /// libcurl sends what it is given, so a line break would begin another header.
        fileprivate var isWellFormed: Bool {
            let names = headers.map(\.name) + [method.rawValue]
            return names.allSatisfy { !$0.isEmpty && $0.utf8.allSatisfy { $0 > 0x20 && $0 < 0x7F && $0 != 0x3A } }
                && headers.allSatisfy { $0.value.utf8.allSatisfy { $0 >= 0x20 && $0 != 0x7F || $0 == 0x09 } }
        }
    }

    package struct Head: Sendable {
        package let status: Int
        package let headers: HTTPHeaders
        package let ends: ConnectionEnds
        /// Whether it came on a connection that was idle before.
        let isReused: Bool
    }

    private struct State {
        var head: Head?
        var received = ByteBuffer()
        var unsent = ByteBuffer()
        var isPaused = false
        var hasEnded = false
        var failure: TransferFailure?
        var waiter: CheckedContinuation<Void, Never>?
    }

    private static let bufferBytes = 128 << 10

    let client: CurlClient
    private let state = NIOLockedValueBox(State())

    fileprivate init(client: CurlClient) { self.client = client }

    /// Gives the next piece of a streamed body. False if the transfer has ended: `head` then tells why.
    package func send(_ piece: ByteBuffer, until deadline: NIODeadline) async -> Bool {
        await wait(until: deadline) { $0.unsent.readableBytes == 0 }
        return resuming { state in
            state.unsent = piece
            return !state.hasEnded
        }
    }

    /// The head of the final response.
    package func head(until deadline: NIODeadline) async throws(TransferFailure) -> Head {
        await wait(until: deadline) { $0.head != nil }
        let (head, failure) = state.withLockedValue { ($0.head, $0.failure) }
        guard let head else { throw failure ?? TransferFailure(reason: "the connection was closed") }
        return head
    }

    /// The next piece of the response's body, or nil after the last one.
    package func next(until deadline: NIODeadline) async throws(TransferFailure) -> ByteBuffer? {
        await wait(until: deadline) { $0.received.readableBytes > 0 }
        let (piece, failure) = resuming { (exchange(&$0.received, with: ByteBuffer()), $0.failure) }
        if piece.readableBytes > 0 { return piece }
        if let failure { throw failure }
        return nil
    }

    /// Closes the connection, unless the transfer has ended. From any thread.
    package func cancel() {
        if !state.withLockedValue(\.hasEnded) { CurlLoop.post(.stop(CURLE_ABORTED_BY_CALLBACK), for: self) }
    }

    private func wait(until deadline: NIODeadline, for isReady: (State) -> Bool) async {
        var timeout: Scheduled<Void>?
        defer { timeout?.cancel() }
        while !state.withLockedValue({ $0.hasEnded || isReady($0) }) {
            timeout =
                timeout
                ?? client.group.any().scheduleTask(deadline: deadline) {
                    CurlLoop.post(.stop(CURLE_OPERATION_TIMEDOUT), for: self)
                }
            await withCheckedContinuation { waiter in
                let waits = state.withLockedValue { state in
                    if state.hasEnded || isReady(state) { return false }
                    state.waiter = waiter
                    return true
                }
                if !waits { waiter.resume() }
            }
        }
    }

    /// Changes a buffer, and lets libcurl go on.
    private func resuming<Value>(_ change: (inout State) -> Value) -> Value {
        let (value, wasPaused) = state.withLockedValue { (change(&$0), exchange(&$0.isPaused, with: false)) }
        if wasPaused { CurlLoop.post(.resume, for: self) }
        return value
    }

    // What follows is libcurl's side.

    func receive(_ head: Head) { waking { $0.head = head } }

    /// False while the buffer is full.
    func receive(_ bytes: UnsafeRawBufferPointer) -> Bool {
        waking { state in
            let hasRoom = state.received.readableBytes < Self.bufferBytes
            if hasRoom { state.received.writeBytes(bytes) } else { state.isPaused = true }
            return hasRoom
        }
    }

    /// Nil while nothing waits to be sent.
    func fill(_ buffer: UnsafeMutableRawBufferPointer) -> Int? {
        waking { state in
            let count = state.unsent.read(into: buffer)
            if count == 0 { state.isPaused = true }
            return count == 0 ? nil : count
        }
    }

    func end(with failure: TransferFailure?) { waking { ($0.hasEnded, $0.failure) = (true, failure) } }

    private func waking<Value>(_ change: (inout State) -> Value) -> Value {
        let (value, waiter) = state.withLockedValue { (change(&$0), $0.waiter.take()) }
        waiter?.resume()
        return value
    }
}

/// Why an HTTP transfer has ended early.
package struct TransferFailure: Error, CustomStringConvertible {
    static let noResources = TransferFailure(reason: "there is no memory or file descriptor left")

    /// For people. It names neither the path nor the proxy.
    var reason: String
    package var isTimeout = false
    /// Whether the request may have been sent.
    package var wasConnected = false
    /// Whether it was tried on a connection that was idle before, and on no other.
    var wasReused = false
    /// Whether the guard has refused all addresses of the host.
    var isPrivateAddress = false
    var proxyFailure: OutgoingProxy.Failure?

    package var description: String { reason }
}

extension ByteBuffer {
    /// Moves as many bytes as fit, and returns their number.
    mutating func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
        // Safe: no more is copied than both have.
        readWithUnsafeReadableBytes { bytes in
            let piece = UnsafeRawBufferPointer(rebasing: bytes.prefix(buffer.count))
            buffer.copyMemory(from: piece)
            return piece.count
        }
    }
}
