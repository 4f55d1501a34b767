import NIOCore

/// A browser or an encoder, as the port sees it.
protocol WebRTCPeer: AnyObject {
    var participant: Participant { get }
    var connection: SecureConnection { get }

    func take(_ packet: RTPPacket, arrival: () -> Microseconds)
    func take(_ packet: RTCPPacket)
}

extension WebRTCPeer {
    /// Takes SRTP or SRTCP. False if it is not authentic.
    func take(_ datagram: ByteBuffer, on path: Path, arrival: () -> Microseconds) -> Bool {
        let type: UInt8 = datagram.getInteger(at: datagram.readerIndex + 1) ?? 0
        let isControl = (192...223).contains(type)
        guard let plain = connection.open(datagram, isControl: isControl, on: path) else { return false }
        guard participant.admits(bytes: datagram.readableBytes) else { return true }
        if isControl {
            for packet in RTCPPacket.all(in: plain) { take(packet) }
        } else if let packet = RTPPacket(plain) {
            take(packet, arrival: arrival)
        }
        return true
    }
}
