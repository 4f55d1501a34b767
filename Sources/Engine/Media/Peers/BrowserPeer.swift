import FluxCore
import NIOCore

/// A participant's WebRTC connection: its subscriptions, and the choice of what its line can carry.
final class BrowserPeer: WebRTCPeer {
    /// A video is late for this long before the line counts as too slow for it.
    private static let patience: Microseconds = 3_000_000

    let participant: Participant
    let connection: SecureConnection
    let turn: MediaTurn
    var bandwidth = BandwidthEstimator()
    /// The heights at which videos are shown, by section.
    var heights: [String: Int] = [:] {
        didSet {
            nextChoice = 0
            for video in videos { video.outlet.readyAt = 0 }
        }
    }
    var redundancy = Redundancy()
    /// Retransmissions get a quarter of the estimate, so that they cannot keep a full line full.
    var retransmissions = BitrateLimit(BandwidthEstimator.range.lowerBound)
    let uplink: Uplink
    private var viewers = StreamViewers()
    private var interruptions = StreamInterruptions()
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
        uplink.yieldsScreen = participant.room.encoders[participant.user] != nil
    }

    /// For a browser whose socket was away.
    func repeatNotices() {
        viewers = StreamViewers()
        interruptions.forget()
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

    func take(_ packet: RTPPacket, arrival: () -> Microseconds) { uplink.take(packet, arrival: arrival) }

    func take(_ packet: RTCPPacket) {
        switch packet {
        case .senderReport(let ssrc, let time, let timestamp, _, _):
            uplink.takeSenderReport(of: ssrc, time: time, timestamp: timestamp)
        case .receiverReport(let block):
            if let outlet = outlets[block.ssrc], outlet.current != nil { take(block, on: outlet) }
        case .missing(let ssrc, let sequences):
            guard let outlet = outlets[ssrc] else { return }
            for sequence in sequences { outlet.resend(sequence) }
        case .keyFrameRequest(let ssrc): outlets[ssrc]?.needKeyFrame()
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
        for video in videos { video.outlet.sendCached() }
        videos.first?.outlet.pad(bytes: bandwidth.padding(at: now))
        connection.send(uplink.feedback(at: now))
        if now >= nextReport { report() }
    }

    private func chooseLayers() {
        let now = turn.now
        nextChoice = now + 240_000
        defer {
            if let body = interruptions.change(in: videos.map(\.outlet), at: now) {
                participant.tell(.interruptions, body)
            }
        }
        guard !videos.isEmpty else { return redundancy.review(room: nil, at: now) }
        let offered = videos.map { decodableLayers(for: $0.outlet) }
        let wishes = zip(videos, offered).map { video, layers in
            LayerChoice.Video(
                layers: layers.map { ($0.height, $0.bitrates) }, shownHeight: heights[video.mid] ?? 0x3FFF,
                current: layers.firstIndex { $0 === video.outlet.chosen && video.outlet.starvedSince == nil }.map {
                    LayerChoice.Step(layer: $0, dropped: video.outlet.droppedLayers)
                })
        }
        for (video, wish) in zip(videos, wishes) {
            video.outlet.feed.demand.note(shownHeight: wish.shownHeight)
            if video.outlet.feed.track.source == .screen, video.outlet.current != nil { participant.wasActive = true }
        }
        let isLimited = bandwidth.isLimited(at: now)
        let choice = LayerChoice(wishes, bandwidth: bandwidth.forVideo, isLimit: isLimited)
        for (index, step) in choice.steps.enumerated() {
            apply(step, of: wishes[index].shownHeight > 0 ? offered[index] : [], to: videos[index].outlet)
        }
        participant.line.isStarved = videos.contains { $0.outlet.starvedSince != nil && $0.outlet.chosen == nil }
        // A video that is catching up could use twice its bit rate.
        let behind = videos.filter { $0.outlet.cursor?.isLive == false }.map { $0.outlet.chosen?.bitrates[0] ?? 0 }
        let extra = isLimited ? 0 : behind.reduce(0) { $0 + max($1, 2_000_000) }
        bandwidth.review(wanted: choice.wanted + extra, isStarved: choice.isStarved, at: now)
        if extra > 0 { bandwidth.hurry(at: now) }
        retransmissions.bitrate = bandwidth.estimate / 4
        if bandwidth.isCongested, choice.wanted > 0 { redundancy.noteCongestion(at: now) }
        redundancy.review(room: isLimited ? bandwidth.estimate - choice.needed : nil, at: now)
    }

    private func apply(_ step: LayerChoice.Step?, of layers: [Inlet], to outlet: Outlet) {
        guard let step else { return starve(outlet, of: layers.first) }
        (outlet.starvedSince, outlet.isTooSlow) = (nil, false)
        // On a full line, a larger layer and its retransmissions would only delay the smaller one's key frame.
        if bandwidth.isCongested, layers[(step.layer + 1)...].contains(where: { $0 === outlet.current }) {
            outlet.pause()
        }
        outlet.choose(layers[step.layer], dropping: step.dropped)
    }

    /// Pauses a video. An encoder's is first only slowed down, because the estimate may be low, and there is no smaller layer.
    /// - Parameter layer: nil if the video is hidden, or is not sent.
    private func starve(_ outlet: Outlet, of layer: Inlet?) {
        let now = turn.now
        outlet.starvedSince = layer == nil ? nil : outlet.starvedSince ?? now
        outlet.isTooSlow =
            now - (outlet.starvedSince ?? now) > Self.patience && (outlet.isTooSlow || bandwidth.isLimited(at: now))
        guard let layer, layer.cache != nil, !outlet.isTooSlow else { return outlet.pause() }
        outlet.choose(layer, dropping: 0, isThrottled: true)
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
