import FluxCore
import NIOCore

/// A participant's WebRTC connection: its subscriptions, and the choice of what its line can carry.
final class BrowserPeer {
    let participant: Participant
    let connection: SecureConnection
    let turn: MediaTurn
    var bandwidth = BandwidthEstimator()
    /// The heights at which videos are shown, by section.
    var heights: [String: Int] = [:] { didSet { nextChoice = 0 } }
    var redundancy = Redundancy()
    var viewers = StreamViewers()
    /// Retransmissions get a quarter of the estimate, so that they cannot keep a full line full.
    var retransmissions = BitrateLimit(BandwidthEstimator.range.lowerBound)
    private let uplink: Uplink
    private var ssrcs: [String: UInt32] = [:]
    private var outlets: [UInt32: Outlet] = [:]
    private var videos: [(mid: String, outlet: Outlet)] = []
    private var nextSSRC: UInt32 = 0x1000
    private var answers = 0
    /// The sum of the losses that the browser has reported in this second.
    private var reported = (loss: 0.0, count: 0)
    private var lastReported: Microseconds = 0
    private var nextChoice: Microseconds = 0
    private var nextReport: Microseconds = 0

    init(_ participant: Participant, over connection: SecureConnection) {
        (self.participant, self.connection, turn) = (participant, connection, participant.turn)
        uplink = Uplink(from: participant, over: connection)
    }

    // MARK: Negotiating

    func answer(_ offer: SDPOffer, tracks: [String: Track], addresses: [SocketAddress]) -> SDPAnswer {
        arrange(offer.sections, tracks: tracks)
        answers += 1
        return SDPAnswer(
            offer: offer, tracks: tracks, ssrcs: ssrcs, credentials: connection.own, addresses: addresses,
            bitrate: participant.grant.bitrate, version: answers)
    }

    func close() { arrange([], tracks: [:]) }

    private func arrange(_ sections: [SDPOffer.Section], tracks: [String: Track]) {
        uplink.arrange(sections, tracks: tracks)
        for (mid, ssrc) in ssrcs where tracks[mid] != outlets[ssrc]?.feed.track {
            outlets.removeValue(forKey: ssrc).map(participant.room.unsubscribe)
            ssrcs[mid] = nil
            connection.forget(ssrc)
            connection.forget(ssrc + 1)
        }
        // An SSRC is never used twice under one key. A connection that has used up two billion gets no more.
        for section in sections where ssrcs[section.mid] == nil && nextSSRC < .max - 2 {
            guard let track = tracks[section.mid], let user = track.user else { continue }
            let feed = participant.room.feed(track.source, of: user)
            let outlet = Outlet(of: feed, to: self, section: section, ssrc: nextSSRC)
            feed.outlets.append(outlet)
            (ssrcs[section.mid], outlets[outlet.ssrc]) = (outlet.ssrc, outlet)
            nextSSRC += 2
        }
        videos = sections.filter(\.isVideo).compactMap { section in
            ssrcs[section.mid].flatMap { outlets[$0] }.map { (section.mid, $0) }
        }
    }

    // MARK: Receiving

    /// Takes SRTP or SRTCP. False if it is not authentic.
    func take(_ datagram: ByteBuffer, on path: Path, arrival: () -> Microseconds) -> Bool {
        let type: UInt8 = datagram.getInteger(at: datagram.readerIndex + 1) ?? 0
        let isControl = (192...223).contains(type)
        guard let plain = connection.open(datagram, isControl: isControl, on: path) else { return false }
        guard participant.admits(bytes: datagram.readableBytes) else { return true }
        if isControl {
            for packet in RTCPPacket.all(in: plain) { take(packet) }
        } else if let packet = RTPPacket(plain) {
            uplink.take(packet, arrival: arrival)
        }
        return true
    }

    private func take(_ packet: RTCPPacket) {
        switch packet {
        case .senderReport(let ssrc, let time, let timestamp, _, _):
            uplink.takeSenderReport(of: ssrc, time: time, timestamp: timestamp)
        case .receiverReport(let block):
            if let outlet = outlets[block.ssrc], outlet.current != nil { take(block, on: outlet) }
        case .missing(let ssrc, let sequences):
            guard let outlet = outlets[ssrc] else { return }
            for sequence in sequences { outlet.resend(sequence) }
        case .keyFrameRequest(let ssrc): outlets[ssrc]?.chosen?.wantsKeyFrame = true
        case .arrivals(let feedback):
            let former = bandwidth.estimate
            bandwidth.take(feedback, at: turn.now)
            if bandwidth.estimate < former { chooseLayers() }
        }
    }

    private func take(_ block: ReportBlock, on outlet: Outlet) {
        // The report also counts the packets that never reached the server.
        let lostBefore = outlet.current?.reception.unmendedLoss ?? 0
        reported.loss += max(0, Double(block.fractionLost) / 256 - lostBefore)
        reported.count += 1
        if !outlet.feed.track.source.isVideo { redundancy.note(loss: outlet.soundLoss(in: block), at: turn.now) }
        let span = UInt32(truncatingIfNeeded: turn.ntpTime >> 16) &- block.lastReport &- block.sinceLastReport
        if block.lastReport != 0, span < 10 << 16 { participant.line.roundTrip = Int(span) * 1_000_000 / 65_536 }
    }

    // MARK: Time

    func tick() throws(MediaRefusal) {
        try connection.tick()
        guard connection.isOpen else { return }
        let now = turn.now
        if now >= nextChoice { chooseLayers() }
        videos.first?.outlet.pad(bytes: bandwidth.padding(at: now))
        connection.send(uplink.feedback(at: now))
        if now >= nextReport { report() }
    }

    private func chooseLayers() {
        let now = turn.now
        nextChoice = now + 240_000
        guard !videos.isEmpty else { return redundancy.review(room: nil, at: now) }
        let offered = videos.map { decodableLayers(for: $0.outlet) }
        let wishes = zip(videos, offered).map { video, layers in
            LayerChoice.Video(
                layers: layers.map { ($0.height, $0.bitrates) }, shownHeight: heights[video.mid] ?? 0x3FFF,
                current: layers.firstIndex { $0 === video.outlet.chosen }.map {
                    LayerChoice.Step(layer: $0, dropped: video.outlet.droppedLayers)
                })
        }
        for (video, wish) in zip(videos, wishes) {
            video.outlet.feed.demand.note(shownHeight: wish.shownHeight)
            if video.outlet.feed.track.source == .screen, video.outlet.current != nil { participant.wasActive = true }
        }
        let isLimited = bandwidth.isLimited(at: now)
        let choice = LayerChoice(wishes, bandwidth: bandwidth.forVideo, isLimit: isLimited)
        for (index, step) in choice.steps.enumerated() { apply(step, of: offered[index], to: videos[index].outlet) }
        participant.line.isStarved = choice.isStarved
        bandwidth.review(wanted: choice.wanted, isStarved: choice.isStarved, at: now)
        retransmissions.bitrate = bandwidth.estimate / 4
        if bandwidth.isCongested, choice.wanted > 0 { redundancy.noteCongestion(at: now) }
        redundancy.review(room: isLimited ? bandwidth.estimate - choice.needed : nil, at: now)
    }

    private func apply(_ step: LayerChoice.Step?, of layers: [Inlet], to outlet: Outlet) {
        guard let step else { return outlet.pause() }
        // On a full line, a larger layer and its retransmissions would only delay the smaller one's key frame.
        if bandwidth.isCongested, layers[(step.layer + 1)...].contains(where: { $0 === outlet.current }) {
            outlet.pause()
        }
        outlet.choose(layers[step.layer], dropping: step.dropped)
    }

    /// If there are none, the sender is asked for VP8. The receiver is told when that has not helped for five seconds.
    private func decodableLayers(for outlet: Outlet) -> [Inlet] {
        let live = outlet.feed.liveLayers
        let decodable = live.filter { outlet.accepts($0.codec) }
        guard decodable.isEmpty, let layer = live.first else {
            outlet.undecodableSince = nil
            return decodable
        }
        layer.askForVP8()
        let since = outlet.undecodableSince ?? turn.now
        outlet.undecodableSince = since
        if turn.now - since > 5_000_000 {
            outlet.undecodableSince = .max
            let message = "A video comes as \(layer.codec.rawValue), which the offer lacks."
            participant.tell(
                .limit, ["code": "CODEC", "message": .string(message), "user_id": JSON(layer.sender.user)])
        }
        return []
    }

    private func reportViewers() {
        var feeds = videos.map(\.outlet.feed)
        if let own = participant.room.feeds[Track(source: .screen, user: participant.user)] { feeds.append(own) }
        for body in viewers.changes(in: feeds) { participant.tell(.viewers, body) }
    }

    private func report() {
        reportViewers()
        nextReport = turn.now + 1_000_000
        connection.send(outlets.values.compactMap(\.report) + uplink.reports(at: turn.now))
        if reported.count > 0 {
            let loss = reported.loss / Double(reported.count)
            (reported, lastReported) = ((0, 0), turn.now)
            participant.line.note(downwardLoss: loss)
            bandwidth.take(reportedLoss: loss, at: turn.now)
            turn.metrics.downwardLoss.record(loss)
            if let roundTrip = participant.line.roundTrip {
                turn.metrics.roundTrip.recordMicroseconds(roundTrip)
                redundancy.note(roundTrip: roundTrip, at: turn.now)
            }
        } else if turn.now - lastReported > 10_000_000 {
            // A browser that receives nothing reports nothing, and an old mark must not stay for ever.
            participant.line.note(downwardLoss: 0)
            participant.line.roundTrip = nil
        }
        if videos.isEmpty { participant.line.isStarved = false }
        participant.reviewMark()
    }
}
