import FluxCore
import NIOCore

/// The way to a participant: one of the node's sockets, and the address at its other end.
struct Path: Hashable {
    var socket: Int
    var remote: SocketAddress
}

/// The time of the event at hand, and everything that it causes. The worker sets the time, and sends the results afterwards.
final class MediaTurn {
    var now: Microseconds = 0
    var packets: [(path: Path, datagram: ByteBuffer)] = []
    var signals: [(send: @Sendable (MediaSignal) -> Void, signal: MediaSignal)] = []
    var reports: [(send: @Sendable (EncoderEvent) -> Void, event: EncoderEvent)] = []
    let metrics = MediaMetrics()
    private let start: Timestamp

    /// - Parameter start: the date at which `now` is 0.
    init(start: Timestamp) { self.start = start }

    var date: Timestamp { Timestamp(microseconds: start.microseconds + Int64(now)) }

    /// Seconds since 1900, with 32 bits of fraction.
    var ntpTime: UInt64 {
        let (seconds, rest) = UInt64(clamping: date.microseconds).quotientAndRemainder(dividingBy: 1_000_000)
        return (seconds + 2_208_988_800) << 32 | (rest << 32) / 1_000_000
    }

    func send(_ datagram: ByteBuffer, on path: Path) { packets.append((path, datagram)) }
}
