import Foundation
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix

/// Looks up the host of one connection, on a thread of its own.
///
/// NIO's resolver has one serial queue per event loop. There a user's name whose DNS server never answers would hold up all others,
/// also those of the operator's services.
package final class HostResolver: Resolver, Sendable {
    /// A lookup cannot be cancelled, so it may outlive its request. Beyond this many, a name counts as unknown.
    private static let limit = 256
    private static let running = NIOLockedValueBox(0)

    private let addresses: EventLoopFuture<[SocketAddress]>

    /// Begins the lookup.
    package init(host: String, port: Int, on loop: any EventLoop) {
        if let literal = try? SocketAddress(ipAddress: host, port: port) {
            addresses = loop.makeSucceededFuture([literal])
            return
        }
        let hasRoom = Self.running.withLockedValue { running in
            guard running < Self.limit else { return false }
            running += 1
            return true
        }
        guard hasRoom else {
            addresses = loop.makeSucceededFuture([])
            return
        }
        addresses = DispatchQueue(label: "flux.resolver").asyncWithFuture(eventLoop: loop) {
            defer { Self.running.withLockedValue { $0 -= 1 } }
            return Self.lookUp(host, port: port)
        }
    }

    /// All addresses of a name; none if it is unknown. Throws `OutgoingError.timedOut`.
    static func addresses(
        of host: String, on loop: any EventLoop, until deadline: NIODeadline
    ) async throws -> [SocketAddress] {
        let promise = loop.makePromise(of: [SocketAddress].self)
        let timeout = loop.scheduleTask(deadline: deadline) { promise.fail(OutgoingError.timedOut) }
        defer { timeout.cancel() }
        HostResolver(host: host, port: 0, on: loop).addresses.cascade(to: promise)
        return try await promise.futureResult.get()
    }

    package func initiateAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
        addresses.map { $0.filter { $0.protocol == .inet } }
    }

    package func initiateAAAAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
        addresses.map { $0.filter { $0.protocol == .inet6 } }
    }

    package func cancelQueries() {}

    /// Blocks. Empty for an unknown name.
    private static func lookUp(_ host: String, port: Int) -> [SocketAddress] {
        var hints = addrinfo()
        hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
        var list: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(host, String(port), &hints, &list) == 0, let list else { return [] }
        // Safe: the entries are copied before the list is freed.
        defer { freeaddrinfo(list) }
        return sequence(first: list, next: \.pointee.ai_next).compactMap { entry in
            entry.pointee.ai_addr.flatMap { SocketAddress(copying: $0, host: host) }
        }
    }
}

extension SocketAddress {
    /// Nil for another family than IPv4 and IPv6.
    init?(copying address: UnsafePointer<sockaddr>, host: String = "") {
        // Safe: the address is read as the type that its family names.
        let bytes = UnsafeRawPointer(address)
        switch Int32(address.pointee.sa_family) {
        case AF_INET: self.init(bytes.loadUnaligned(as: sockaddr_in.self), host: host)
        case AF_INET6: self.init(bytes.loadUnaligned(as: sockaddr_in6.self), host: host)
        default: return nil
        }
    }
}
