import NIOCore

/// Everything that one browser or encoder sends. It sorts packets into inlets, and gives the feedback that the browser steers by.
final class Uplink {
    /// An inlet, with the numbers that its section gave to things.
    private struct Route {
        var inlet: Inlet
        var format: SDPOffer.Format
        var levelID: UInt8?
    }

    /// An encoder sends the screen and its sound instead.
    var yieldsScreen = false { didSet { arrange(offered.sections, tracks: offered.tracks) } }
    private var offered: (sections: [SDPOffer.Section], tracks: [String: Track]) = ([], [:])
    private let sender: Participant
    private let connection: SecureConnection
    private var sources: [String: (section: SDPOffer.Section, feed: Feed)] = [:]
    /// The section and layer of each SSRC. Browsers name them only in their first packets, so they outlast a pause of the section.
    private var names: [UInt32: (mid: String, layer: Int)] = [:]
    private var routes: [UInt32: Route] = [:]
    private var arrivals = ArrivalLog()
    private var transportSequenceID: UInt8?

    init(from sender: Participant, over connection: SecureConnection) {
        (self.sender, self.connection) = (sender, connection)
    }

    /// Starts and ends sources, so that they are the ones that `tracks` lists as the sender's own.
    func arrange(_ sections: [SDPOffer.Section], tracks: [String: Track]) {
        (offered, routes) = ((sections, tracks), [:])
        let tracks = tracks.filter { !yieldsScreen || ![.screen, .screenSound].contains($0.value.source) }
        for (mid, source) in sources where tracks[mid] != Track(source: source.feed.track.source) {
            sender.room.stopSending(source.feed)
            sources[mid] = nil
        }
        for section in sections {
            guard let track = tracks[section.mid], track.user == nil else { continue }
            let feed = sender.room.feed(track.source, of: sender.user)
            while feed.layers.count < max(1, section.layers.count) {
                feed.layers.append(Inlet(from: sender, into: feed))
            }
            sources[section.mid] = (section, feed)
        }
        transportSequenceID = sections.lazy.compactMap { $0.extensions[.transportSequence] }.first
    }

    func take(_ packet: RTPPacket, arrival: () -> Microseconds) {
        let (header, now) = (packet.header, sender.turn.now)
        if let sequence: UInt16 = packet.value(ofExtension: transportSequenceID)?.peekInteger() {
            arrivals.note(sequence, of: header.ssrc, at: arrival())
        }
        let known = routes[header.ssrc].flatMap { $0.format.includes(header.payloadType) ? $0 : nil }
        guard let route = known ?? findRoute(of: packet) else { return }
        let isRepair = header.payloadType == route.format.repairType
        if route.inlet.feed.track.source.isVideo {
            route.inlet.takeVideo(packet, isRepair: isRepair)
        } else {
            route.inlet.takeSound(
                packet, isRedundant: isRepair, level: packet.value(ofExtension: route.levelID)?.peekInteger())
        }
        connection.send(route.inlet.requests(at: now))
    }

    func takeSenderReport(of ssrc: UInt32, time: UInt64, timestamp: UInt32) {
        guard let inlet = routes[ssrc]?.inlet, inlet.ssrc == ssrc else { return }
        inlet.senderReport = (time, timestamp, sender.turn.now)
    }

    func feedback(at now: Microseconds) -> [RTCPPacket] {
        var packets: [RTCPPacket] = arrivals.feedback().map { [.arrivals($0)] } ?? []
        for source in sources.values {
            for inlet in source.feed.layers { packets += inlet.requests(at: now) }
        }
        return packets
    }

    func reports(at now: Microseconds) -> [RTCPPacket] {
        let reports = sources.values.flatMap(\.feed.layers).compactMap { $0.report(at: now) }
        if reports.isEmpty { sender.line.note(upwardLoss: 0) }
        return reports
    }

    private func findRoute(of packet: RTPPacket) -> Route? {
        let ssrc = packet.header.ssrc
        guard let name = name(in: packet) ?? names[ssrc], let (section, feed) = sources[name.mid],
            name.layer < feed.layers.count,
            let format = section.formats.first(where: { $0.includes(packet.header.payloadType) })
        else { return nil }
        names[ssrc] = name
        if !section.isVideo || packet.header.payloadType == format.type {
            if let former = feed.layers[name.layer].ssrc,
                former != ssrc || feed.layers[name.layer].codec != format.codec
            {
                // A new SSRC has new numbers, and a new codec needs a key frame. So receivers must switch as to another layer.
                feed.layers[name.layer] = Inlet(from: sender, into: feed)
                if former != ssrc { names[former] = nil }
                routes = [:]
            }
            (feed.layers[name.layer].ssrc, feed.layers[name.layer].codec) = (ssrc, format.codec)
        }
        guard feed.layers[name.layer].codec == format.codec else { return nil }
        routes[ssrc] = Route(inlet: feed.layers[name.layer], format: format, levelID: section.extensions[.audioLevel])
        return routes[ssrc]
    }

    private func name(in packet: RTPPacket) -> (mid: String, layer: Int)? {
        // Chromium probes its line under SSRC 0, with the names of any stream.
        guard packet.header.ssrc != 0 else { return nil }
        for (section, _) in sources.values {
            func text(_ name: HeaderExtension) -> String? {
                packet.value(ofExtension: section.extensions[name]).map { String(buffer: $0) }
            }
            guard text(.mid) == section.mid || section.ssrcs.contains(packet.header.ssrc) else { continue }
            if section.layers.isEmpty { return (section.mid, 0) }
            return (text(.layer) ?? text(.repairedLayer)).flatMap(section.layers.firstIndex).map { (section.mid, $0) }
        }
        return nil
    }
}
