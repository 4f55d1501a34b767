import FluxCore
import NIOCore

/// One feed on its way to one browser, as an RTP stream with its own numbers.
final class Outlet {
    /// The bytes of IP, UDP, RTP and SRTP around a payload.
    static let overhead = 68

    let feed: Feed
    let ssrc: UInt32
    /// The stream that is being forwarded.
    private(set) var current: Inlet?
    /// The layer to forward from its next key frame on.
    private(set) var chosen: Inlet?
    /// How many of the chosen layer's temporal layers are dropped.
    private(set) var droppedLayers = 0
    /// Since when the feed has come only in a codec that the browser lacks.
    var undecodableSince: Microseconds?
    /// Since when the line has had no room for this video.
    var starvedSince: Microseconds?
    /// That has lasted, and the line was full.
    var isTooSlow = false
    /// Until then the browser may not have read the answer, and would lose a cached key frame.
    var readyAt: Microseconds
    /// Its place in an encoder's cache.
    private(set) var cursor: CacheCursor?
    private let peer: BrowserPeer
    private let formats: [SDPOffer.Format]
    private let mid: (id: UInt8, value: String)?
    private let transportSequenceID: UInt8?
    private var sent: (packets: UInt32, bytes: UInt32) = (0, 0)
    /// The format of the current stream.
    private var format: SDPOffer.Format
    private var sound = Renumbering(clockRate: 48_000)
    private var soundLosses = LossCounter()
    /// The last packet of sound as it was encrypted, for a browser without RED.
    private var lastSound: (packet: ByteBuffer, at: Microseconds)?
    private var video = VideoRewriter()
    private var kept = RetransmissionBuffer()
    private var repairSequence: UInt16 = 0

    init(of feed: Feed, to peer: BrowserPeer, section: SDPOffer.Section, ssrc: UInt32) {
        (self.feed, self.peer, self.ssrc) = (feed, peer, ssrc)
        (formats, format) = (section.formats, section.formats[0])
        readyAt = peer.turn.now + 1_000_000
        mid = section.extensions[.mid].map { ($0, section.mid) }
        transportSequenceID = section.extensions[.transportSequence]
    }

    var receiver: UserID { peer.participant.user }

    func pause() { (current, chosen, cursor, kept) = (nil, nil, nil, RetransmissionBuffer()) }

    /// Lets the browser keep sound and picture in step, and the server measure the round trip.
    var report: RTCPPacket? {
        guard let timestamp = current?.timestamp(at: peer.turn.now), cursor?.isLive != false else { return nil }
        let offset =
            feed.track.source.isVideo ? video.timestampOffset &+ (cursor?.timestampOffset ?? 0) : sound.timestampOffset
        return .senderReport(
            ssrc: ssrc, time: peer.turn.ntpTime, timestamp: timestamp &+ offset, packets: sent.packets,
            bytes: sent.bytes)
    }

    // MARK: Sound

    func send(_ frame: AudioFrame, after earlier: [AudioFrame], sequence: Int, marker: Bool, from inlet: Inlet) {
        guard peer.connection.isOpen, peer.participant.grant.hears else { return pause() }
        let now = peer.turn.now
        if current !== inlet {
            sound.follow(sequence, timestamp: frame.timestamp, at: now)
            current = inlet
        }
        guard let mapped = sound.map(sequence, timestamp: frame.timestamp, at: now) else { return }
        peer.redundancy.didSend(bytes: frame.sound.readableBytes + Self.overhead, at: now)
        let copies = peer.redundancy.copies
        let redundantType = copies > 0 ? format.repairType : nil
        let header = RTPHeader(
            marker: marker, payloadType: redundantType ?? format.type,
            sequence: UInt16(truncatingIfNeeded: mapped.sequence), timestamp: mapped.timestamp, ssrc: ssrc)
        let packet = transmit(header, capacity: 512) { packet in
            if redundantType == nil {
                packet.writeImmutableBuffer(frame.sound)
            } else {
                RedundantAudio.write(frame, after: earlier.suffix(copies), opusType: format.type, to: &packet)
            }
        }
        if copies > 0, redundantType == nil, let packet { repeatLastSound(after: packet) }
    }

    /// Firefox knows no RED, so it gets each packet again behind the next. SRTP drops the copy of one that has arrived.
    private func repeatLastSound(after packet: ByteBuffer) {
        let now = peer.turn.now
        if let lastSound, now - lastSound.at < 100_000 {
            peer.bandwidth.didSend(soundBytes: lastSound.packet.readableBytes + 28, at: now)
            peer.connection.send(encrypted: lastSound.packet)
        }
        lastSound = (packet, now)
    }

    /// The share of the sound that was lost behind the server since the last report.
    func soundLoss(in block: ReportBlock) -> Double {
        soundLosses.loss(in: block, gaps: Int(UInt32(truncatingIfNeeded: sound.newest.sequence) &- sent.packets))
    }

    // MARK: Video

    func accepts(_ codec: Codec) -> Bool { formats.contains { $0.codec == codec } }

    /// - Parameter isThrottled: the line is not known to carry it. Only a cached video can be sent slower.
    func choose(_ layer: Inlet, dropping dropped: Int, isThrottled: Bool = false) {
        if layer !== chosen { cursor = layer.cache == nil ? nil : CacheCursor() }
        cursor?.isThrottled = isThrottled
        (chosen, droppedLayers) = (layer, dropped)
        if layer === current { video.wantedLayer = wantedTemporalLayer } else { layer.wantsKeyFrame = true }
    }

    /// The browser cannot decode what it has.
    func needKeyFrame() {
        chosen?.wantsKeyFrame = true
        cursor?.rewind(roundTrip: peer.participant.line.roundTrip ?? 100_000, at: peer.turn.now)
    }

    /// Sends as much of an encoder's cache as is due.
    func sendCached() {
        let now = peer.turn.now
        guard let inlet = chosen, let cache = inlet.cache, inlet.isAllowed, now >= readyAt else { return }
        while let step = cursor?.step(in: cache, hasRoom: peer.bandwidth.hasRoom(at: now), at: now) {
            if step.isJump { current = nil }
            let header = RTPHeader(
                marker: step.packet.marker, payloadType: 0, sequence: 0, timestamp: step.packet.timestamp, ssrc: 0)
            send(step.packet.payload, header, sequence: step.sequence, isLate: false, from: inlet)
        }
    }

    private var wantedTemporalLayer: Int {
        droppedLayers == 0 ? VideoRewriter.allLayers : (chosen?.topTemporalLayer ?? 0) - droppedLayers
    }

    /// - Parameter isLate: later packets have passed already, so no receiver can begin here.
    func send(_ payload: VideoPayload?, _ original: RTPHeader, sequence: Int, isLate: Bool, from inlet: Inlet) {
        let now = peer.turn.now
        if inlet !== current {
            guard inlet === chosen, !isLate, let payload, payload.keyFrameHeight != nil,
                let format = formats.first(where: { $0.codec == inlet.codec })
            else { return }
            video.wantedLayer = wantedTemporalLayer
            video.follow(payload, sequence: sequence, timestamp: original.timestamp, at: now)
            if format.codec != self.format.codec || cursor != nil { kept = RetransmissionBuffer() }
            (current, self.format) = (inlet, format)
        }
        guard let mapped = video.map(payload, sequence: sequence, timestamp: original.timestamp, at: now) else {
            return
        }
        let header = RTPHeader(
            marker: original.marker, payloadType: format.type, sequence: mapped.sequence, timestamp: mapped.timestamp,
            ssrc: ssrc)
        kept.keep(header, mapped.payload)
        transmit(header) { mapped.payload?.write(to: &$0) }
    }

    /// Sends a packet again. One that the server missed too follows when the sender repeats it.
    func resend(_ sequence: UInt16) {
        let roundTrip = peer.participant.line.roundTrip ?? 100_000
        // A browser would wait for seconds before it asks for a key frame.
        if cursor != nil, kept.hasGivenUp(sequence, at: peer.turn.now) { return needKeyFrame() }
        guard let packet = kept.take(sequence, roundTrip: roundTrip, budget: &peer.retransmissions, at: peer.turn.now),
            let header = repairHeader(timestamp: packet.header.timestamp, marker: packet.header.marker)
        else { return }
        peer.turn.metrics.retransmissions.increment()
        transmit(header) {
            $0.writeInteger(sequence)
            packet.payload?.write(to: &$0)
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
        guard let repairType = format.repairType else { return nil }
        repairSequence &+= 1
        return RTPHeader(
            marker: marker, payloadType: repairType, sequence: repairSequence, timestamp: timestamp, ssrc: ssrc + 1)
    }

    /// - Returns: the packet as it was encrypted, if it was sent.
    @discardableResult
    private func transmit(
        _ header: RTPHeader, capacity: Int = 2_048, isPadded: Bool = false, payload: (inout ByteBuffer) -> Void
    ) -> ByteBuffer? {
        var packet = ByteBufferAllocator().buffer(capacity: capacity)
        let extensions = RTPExtensions(
            mid: mid, transportSequence: transportSequenceID.map { ($0, peer.bandwidth.upcoming) })
        header.write(to: &packet, extensions: extensions, isPadded: isPadded)
        let start = packet.writerIndex
        payload(&packet)
        let size = packet.writerIndex - start
        if header.ssrc == ssrc { sent = (sent.packets &+ 1, sent.bytes &+ UInt32(size)) }
        if format.codec == .opus {
            peer.bandwidth.didSend(soundBytes: size + Self.overhead, at: peer.turn.now)
        } else if transportSequenceID != nil {
            peer.bandwidth.didSend(bytes: size + Self.overhead, at: peer.turn.now)
        }
        return peer.connection.send(&packet, isControl: false) ? packet : nil
    }
}
