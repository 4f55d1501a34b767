import FluxCore
import NIOCore

/// One RTP stream from a participant. It drops repeats and forbidden packets, and passes the rest to its feed's outlets.
///
/// Chromium always repeats one frame of its audio. When a sender without RED loses packets, the node reports at least
/// 10% loss to it. The node also asks for retransmissions for up to 300 ms, unless more than three packets are missing.
/// Bots do not get these late packets. A sender is asked for at most two key frames a second for each layer.
final class Inlet {
    let sender: Participant
    let feed: Feed
    let clockRate: Int
    var reception: Reception
    /// Known from the first packet.
    var ssrc: UInt32?
    /// Known from the first packet too. A sender that changes it gets a new inlet.
    var codec = Codec.opus
    /// It is a microphone that is not among the room's `Voices`.
    var needsPlace: Bool
    /// A receiver needs a key frame.
    var wantsKeyFrame = false
    var senderReport: (time: UInt64, timestamp: UInt32, at: Microseconds)?
    /// An encoder's video. Outlets read it from here, because encoders ignore requests for key frames.
    var cache: KeyFrameCache?
    /// Why browsers cannot play an encoder's video.
    private(set) var flaw: H264Payload.Flaw?
    private(set) var newest: (timestamp: UInt32, at: Microseconds)?
    private(set) var height = 0
    private(set) var topTemporalLayer = 0
    /// One for each temporal layer, which also counts those below it.
    private var meters = [BitrateMeter](repeating: BitrateMeter(), count: VideoRewriter.allLayers + 1)
    private var highestSequence = Int.min
    private var wasAskedForVP8 = false
    private var nextKeyFrameRequest: Microseconds = 0
    private var soundLimit = BitrateLimit(MediaLimits.soundBitrate)
    private var loudness = Loudness()
    /// The last frames of sound, for receivers that get them again.
    private var earlier: [AudioFrame] = []
    /// Frames that were held back on purpose. Receivers must not take them for lost.
    private var withheld = 0
    private var gate = SpeechGate()
    private var hasRedundancy = false

    init(from sender: Participant, into feed: Feed) {
        (self.sender, self.feed) = (sender, feed)
        clockRate = feed.track.source.isVideo ? 90_000 : 48_000
        reception = Reception(clockRate: clockRate)
        needsPlace = feed.track.source == .microphone
        if sender.isEncoder, feed.track.source.isVideo {
            cache = KeyFrameCache(limit: MediaLimits.nodeCacheBytes / MediaLimits.encoders)
        }
    }

    var isAllowed: Bool { feed.track.source.isAllowed(by: sender.grant) }

    // MARK: Sound

    /// Its claim to a place among the room's voices: its loudness, and above any loudness for a priority speaker.
    func rank(at now: Microseconds) -> Int {
        let level = isAllowed ? loudness.level(at: now) : 0
        return level > Loudness.speech && sender.hasPriority ? level + 128 : level
    }

    /// - Parameters:
    ///   - isRedundant: the payload is RED.
    ///   - level: decibels below full scale (RFC 6464). A sender that does not say counts as speaking.
    func takeSound(_ packet: RTPPacket, isRedundant: Bool, level: UInt8?) {
        let (now, header) = (sender.turn.now, packet.header)
        guard soundLimit.admits(bytes: packet.payload.readableBytes, at: now) else {
            return sender.refuse(bitrateOver: MediaLimits.soundBitrate)
        }
        // Opus needs at most three bytes for silence.
        loudness.note(packet.payload.readableBytes > 3 ? 127 - Int((level ?? 25) & 0x7F) : 0, at: now)
        if needsPlace, isAllowed { sender.room.voices.admit(self, at: now) }
        if !reception.hasAsked(for: header.sequence) { newest = (header.timestamp, now) }
        hasRedundancy = isRedundant
        guard isRedundant else {
            return take(AudioFrame(timestamp: header.timestamp, sound: packet.payload), header, age: 0, level: level)
        }
        let frames = RedundantAudio.frames(in: packet.payload, at: header.timestamp).suffix(3)
        for index in frames.indices {
            take(frames[index], header, age: UInt16(frames.endIndex - 1 - index), level: level)
        }
    }

    private func take(_ frame: AudioFrame, _ header: RTPHeader, age: UInt16, level: UInt8?) {
        let number = header.sequence &- age
        let isRetransmission = reception.hasAsked(for: number)
        guard
            let sequence = reception.take(
                number, timestamp: frame.timestamp, isRepair: age > 0 || isRetransmission, at: sender.turn.now)
        else { return }
        guard isAllowed, !needsPlace else {
            if !isRetransmission { withheld += 1 }
            // An older frame would now get another one's number.
            reception.forgetGaps()
            return
        }
        for outlet in feed.outlets {
            outlet.send(
                frame, after: earlier, sequence: sequence - withheld, marker: header.marker && age == 0, from: self)
        }
        // Bots record packets in the order of their arrival.
        guard !isRetransmission else { return }
        if feed.track.source == .microphone, !sender.room.bots.isEmpty {
            tellBots(gate.take(frame, sequence: sequence - withheld, level: level, at: sender.turn.now))
        }
        if earlier.count == 2 { earlier.removeFirst() }
        earlier.append(frame)
    }

    /// Counts speech as activity, and tells bots that it has ended if its packets have stopped.
    func checkSpeech(at now: Microseconds) {
        if rank(at: now) > Loudness.speech { sender.wasActive = true }
        tellBots(gate.tick(at: now))
    }

    func endSpeech() { tellBots(gate.close()) }

    private func tellBots(_ packets: [SpeechGate.Packet]) {
        for (frame, sequence) in packets {
            for bot in sender.room.bots { bot.send(frame, sequence: sequence, from: sender) }
        }
    }

    // MARK: Video

    /// The whole bit rate, then that with each further temporal layer dropped. 0 until it is known.
    var bitrates: [Int] { meters[...topTemporalLayer].reversed().map(\.bitrate) }

    /// Tells the sender, once, that a receiver cannot decode H.264.
    func askForVP8() {
        guard codec == .h264, !wasAskedForVP8 else { return }
        wasAskedForVP8 = true
        sender.tell(.codec, ["source": .string(feed.track.source.rawValue), "codec": .string(Codec.vp8.rawValue)])
    }

    /// - Parameter isRepair: the payload is RTX, which begins with the original number (RFC 4588, 4).
    func takeVideo(_ packet: RTPPacket, isRepair: Bool) {
        var payload = packet.payload
        let (now, header) = (sender.turn.now, packet.header)
        guard let number = isRepair ? payload.readInteger() : header.sequence, !isRepair || newest != nil,
            let sequence = reception.take(number, timestamp: header.timestamp, isRepair: isRepair, at: now)
        else { return }
        // Padding has no picture, but it takes a number, so receivers must get it too.
        let picture = VideoPayload(payload, codec: codec)
        if picture != nil, !isRepair { newest = (header.timestamp, now) }
        if let height = picture?.keyFrameHeight { (self.height, wantsKeyFrame) = (height, false) }
        let (layer, isLate) = (picture?.temporalLayer ?? 0, sequence < highestSequence)
        (topTemporalLayer, highestSequence) = (max(topTemporalLayer, layer), max(highestSequence, sequence))
        for index in meters.indices {
            meters[index].add(bytes: index < layer ? 0 : payload.readableBytes + Outlet.overhead, at: now)
        }
        if cache != nil {
            if case .h264(let payload) = picture { flaw = flaw ?? payload.flaw }
            guard flaw == nil else { return }
            cache?.add(
                .init(timestamp: header.timestamp, marker: header.marker, payload: picture), sequence: sequence, at: now
            )
            for outlet in feed.outlets { outlet.sendCached() }
            return
        }
        guard isAllowed else { return }
        for outlet in feed.outlets { outlet.send(picture, header, sequence: sequence, isLate: isLate, from: self) }
    }

    // MARK: Feedback

    /// The requests for the sender. However many receivers want a key frame, it is asked twice a second at most.
    func requests(at now: Microseconds) -> [RTCPPacket] {
        guard let ssrc else { return [] }
        let roundTrip = sender.line.roundTrip ?? 100_000
        // Browsers do not offer NACK for sound, but they answer it.
        let missing =
            feed.track.source.isVideo
            ? reception.missing(at: now, roundTrip: roundTrip) : reception.missingSound(at: now, roundTrip: roundTrip)
        var requests: [RTCPPacket] = missing.isEmpty ? [] : [.missing(ssrc: ssrc, sequences: missing)]
        if wantsKeyFrame, now >= nextKeyFrameRequest {
            (wantsKeyFrame, nextKeyFrameRequest) = (false, now + 500_000)
            requests.append(.keyFrameRequest(ssrc: ssrc))
            sender.turn.metrics.keyFrameRequests.increment()
        }
        return requests
    }

    /// Ends a period, and counts its losses against the sender's line.
    func report(at now: Microseconds) -> RTCPPacket? {
        guard let ssrc, var block = reception.report(on: ssrc) else { return nil }
        if let senderReport {
            block.lastReport = UInt32(truncatingIfNeeded: senderReport.time >> 16)
            block.sinceLastReport = UInt32(clamping: (now - senderReport.at) * 65_536 / 1_000_000)
        }
        let loss = Double(block.fractionLost) / 256
        sender.line.note(upwardLoss: loss)
        sender.turn.metrics.upwardLoss.record(loss)
        if feed.track.source == .microphone, !hasRedundancy, reception.loss > 0.01 {
            // Without RED, only Opus's own error correction needs no round trip. Opus adds it to every kind of sound only above 8% loss.
            block.fractionLost = max(block.fractionLost, 26)
        }
        return .receiverReport(block)
    }

    /// The timestamp of this moment. The sender's report is preferred, because packets also carry the encoder's delay.
    func timestamp(at now: Microseconds) -> UInt32? {
        guard let (timestamp, at) = senderReport.map({ ($0.timestamp, $0.at) }) ?? newest else { return nil }
        return timestamp &+ ticks(in: now - at, rate: clockRate)
    }
}
