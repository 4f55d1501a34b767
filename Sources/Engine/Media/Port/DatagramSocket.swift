import Glibc
import NIOCore

/// A bound UDP socket that sends at once or not at all.
///
/// NIO only reads from it. NIO's writes would queue sound that is useless when late, and close the socket of all participants when
/// one address cannot be reached.
final class DatagramSocket: Sendable {
    /// SIOCGSTAMP of socket(7), a macro that Swift does not import. It is the same on x86-64 and arm64.
    private static let lastStampRequest: UInt = 0x8906

    private let descriptor: CInt

    init(boundTo address: SocketAddress) throws {
        descriptor = socket(address.protocol.rawValue, CInt(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        // NIO passes an address with its own length, and the system copies it.
        guard descriptor >= 0, address.withSockAddr({ bind(descriptor, $0, socklen_t($1)) }) == 0 else {
            throw IOError(errnoCode: errno, reason: "bind")
        }
    }

    deinit { if descriptor >= 0 { close(descriptor) } }

    /// A second descriptor, which its taker closes.
    func duplicate() throws -> CInt {
        let copy = fcntl(descriptor, F_DUPFD_CLOEXEC, 0)
        guard copy >= 0 else { throw IOError(errnoCode: errno, reason: "dup") }
        return copy
    }

    /// How long ago the kernel received the datagram that was read last. NIO does not pass the kernel's timestamps on.
    func ageOfLastDatagram() -> Microseconds {
        var (stamp, now) = (timeval(), timeval())
        // Each call writes one `timeval`, and keeps no pointer.
        guard ioctl(descriptor, Self.lastStampRequest, &stamp) == 0, gettimeofday(&now, nil) == 0 else { return 0 }
        let age = (now.tv_sec - stamp.tv_sec) * 1_000_000 + now.tv_usec - stamp.tv_usec
        // Any other age means that the clock was set in between.
        return (0..<5_000_000).contains(age) ? age : 0
    }

    func send(_ datagram: ByteBuffer, to address: SocketAddress) -> Bool {
        // Both pointers come with their lengths, and are only read during the call.
        datagram.withUnsafeReadableBytes { bytes in
            address.withSockAddr {
                sendto(descriptor, bytes.baseAddress, bytes.count, CInt(MSG_DONTWAIT), $0, socklen_t($1))
            }
        } >= 0
    }
}
