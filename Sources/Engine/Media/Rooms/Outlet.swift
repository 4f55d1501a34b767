import FluxCore
import NIOCore

/// One feed on its way to one browser, as an RTP stream with its own numbers.
final class Outlet {
    private struct Kept {
        var header: RTPHeader
        var picture: VP8Payload?
        var repeats = 0
    }

    /// The bytes of IP, UDP, RTP and SRTP around a payload.
    static let overhead = 68
    /// Packets of video that can be sent again.
    private static let memory = 512
    private static let repeatLimit = 5

    let feed: Feed
    let ssrc: UInt32
    /// The stream that is being forwarded.
    private(set) var current: Inlet?
    /// The layer to forward from its next key frame on.
    private(set) var chosen: Inlet?
    private let peer: BrowserPeer
    private let codecType: UInt8
    private let repairType: UInt8?
    private let mid: (id: UInt8, value: String)?
    private let transportSequenceID: UInt8?
    private var numbers: Renumbering
    private var pictures = PictureRenumbering()
    private var kept: [Kept?] = []
    private var repairSequence: UInt16 = 0
    private var sent: (packets: UInt32, bytes: UInt32) = (0, 0)

    init(of feed: Feed, to peer: BrowserPeer, section: SDPOffer.Section, ssrc: UInt32) {
        (self.feed, self.peer, self.ssrc) = (feed, peer, ssrc)
        (codecType, repairType) = (section.codecType, section.repairType)
        mid = section.extensions[.mid].map { ($0, section.mid) }
        transportSequenceID = section.extensions[.transportSequence]
        numbers = Renumbering(clockRate: section.isVideo ? 90_000 : 48_000)
    }

    func pause() { (current, chosen, kept) = (nil, nil, []) }

    /// Lets the browser keep sound and picture in step, and the server measure the round trip.
    var report: RTCPPacket? {
        guard let timestamp = current?.timestamp(at: peer.turn.now) else { return nil }
        return .senderReport(
            ssrc: ssrc, time: peer.turn.ntpTime, timestamp: timestamp &+ numbers.timestampOffset, packets: sent.packets,
            bytes: sent.bytes)
    }

    // MARK: Sound

    func send(_ frame: AudioFrame, after earlier: [AudioFrame], sequence: Int, marker: Bool, from inlet: Inlet) {
        guard peer.connection.isOpen, peer.participant.grant.hears else { return pause() }
        let now = peer.turn.now
        if current !== inlet {
            numbers.follow(sequence, timestamp: frame.timestamp, at: now)
            current = inlet
        }
        guard let mapped = numbers.map(sequence, timestamp: frame.timestamp, at: now) else { return }
        let redundantType = now < peer.repeatsSoundUntil ? repairType : nil
        let header = RTPHeader(
            marker: marker, payloadType: redundantType ?? codecType,
            sequence: UInt16(truncatingIfNeeded: mapped.sequence),
            timestamp: mapped.timestamp, ssrc: ssrc)
        transmit(header, capacity: 512) { packet in
            if redundantType == nil {
                packet.writeImmutableBuffer(frame.sound)
            } else {
                RedundantAudio.write(frame, after: earlier, opusType: codecType, to: &packet)
            }
        }
    }

    // MARK: Video

    func choose(_ layer: Inlet?) {
        guard let layer else { return pause() }
        chosen = layer
        if layer !== current { layer.wantsKeyFrame = true }
    }

    func send(_ picture: VP8Payload?, _ original: RTPHeader, sequence: Int, from inlet: Inlet) {
        let now = peer.turn.now
        if inlet !== current {
            guard inlet === chosen, let picture, picture.keyFrameHeight != nil else { return }
            numbers.follow(sequence, timestamp: original.timestamp, at: now)
            pictures.follow(picture)
            current = inlet
            if kept.isEmpty { kept = Array(repeating: nil, count: Self.memory) }
        }
        guard let mapped = numbers.map(sequence, timestamp: original.timestamp, at: now) else { return }
        let header = RTPHeader(
            marker: original.marker, payloadType: codecType, sequence: UInt16(truncatingIfNeeded: mapped.sequence),
            timestamp: mapped.timestamp, ssrc: ssrc)
        let picture = picture.map { pictures.map($0, sequence: mapped.sequence) }
        kept[mapped.sequence % Self.memory] = Kept(header: header, picture: picture)
        transmit(header) { picture?.write(to: &$0) }
    }

    /// Sends a packet again, if it is still kept. One that the server missed too follows when the sender repeats it.
    func resend(_ sequence: UInt16) {
        let place = Int(sequence) % Self.memory
        guard !kept.isEmpty, let packet = kept[place], packet.header.sequence == sequence,
            packet.repeats < Self.repeatLimit,
            let header = repairHeader(timestamp: packet.header.timestamp, marker: packet.header.marker)
        else { return }
        kept[place]?.repeats += 1
        peer.turn.metrics.retransmissions.increment()
        transmit(header) {
            $0.writeInteger(sequence)
            packet.picture?.write(to: &$0)
        }
    }

    /// Sends empty packets, whose only use is the browser's feedback on them.
    func pad(bytes: Int) {
        guard transportSequenceID != nil else { return }
        for _ in 0..<bytes / (255 + Self.overhead) {
            guard let header = repairHeader(timestamp: 0, marker: false) else { return }
            transmit(header, capacity: 512, isPadded: true) { $0.writeRepeatingByte(255, count: 255) }
        }
    }

    private func repairHeader(timestamp: UInt32, marker: Bool) -> RTPHeader? {
        guard let repairType else { return nil }
        repairSequence &+= 1
        return RTPHeader(
            marker: marker, payloadType: repairType, sequence: repairSequence, timestamp: timestamp, ssrc: ssrc + 1)
    }

    private func transmit(
        _ header: RTPHeader, capacity: Int = 2_048, isPadded: Bool = false, payload: (inout ByteBuffer) -> Void
    ) {
        var packet = ByteBufferAllocator().buffer(capacity: capacity)
        let extensions = RTPExtensions(
            mid: mid, transportSequence: transportSequenceID.map { ($0, peer.bandwidth.upcoming) })
        header.write(to: &packet, extensions: extensions, isPadded: isPadded)
        let start = packet.writerIndex
        payload(&packet)
        let size = packet.writerIndex - start
        if header.ssrc == ssrc { sent = (sent.packets &+ 1, sent.bytes &+ UInt32(size)) }
        if transportSequenceID != nil { peer.bandwidth.didSend(bytes: size + Self.overhead, at: peer.turn.now) }
        peer.connection.send(&packet, isControl: false)
    }
}
