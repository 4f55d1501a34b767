import FluxSecurity

/// The header extensions that the engine understands, by their names in SDP.
enum HeaderExtension: String, CaseIterable {
    case mid = "urn:ietf:params:rtp-hdrext:sdes:mid"
    case layer = "urn:ietf:params:rtp-hdrext:sdes:rtp-stream-id"
    case repairedLayer = "urn:ietf:params:rtp-hdrext:sdes:repaired-rtp-stream-id"
    case audioLevel = "urn:ietf:params:rtp-hdrext:ssrc-audio-level"
    case transportSequence = "http://www.ietf.org/id/draft-holmer-rmcat-transport-wide-cc-extensions-01"
}

/// One side's names for ICE and DTLS.
struct Credentials: Equatable {
    var username: String
    var password: String
    /// SHA-256 of its certificate.
    var fingerprint: [UInt8]
}

/// The parts of a browser's SDP offer (RFC 8829) that the engine uses. All sections share one connection.
struct SDPOffer {
    struct Section {
        var mid: String
        var isVideo: Bool
        var sends: Bool
        var receives: Bool
        /// The payload type of Opus or VP8.
        var codecType: UInt8
        /// The payload type that makes up for losses: RED for sound, RTX for video.
        var repairType: UInt8?
        var extensions: [HeaderExtension: UInt8] = [:]
        /// The names of a video's sizes, smallest first. Empty if it has one size.
        var layers: [String] = []
        var ssrcs: Set<UInt32> = []
    }

    let credentials: Credentials
    private(set) var sections: [Section] = []

    init(_ text: String) throws(MediaRefusal) {
        guard text.utf8.count <= MediaLimits.offerBytes else {
            throw .offer("it has over \(MediaLimits.offerBytes) bytes")
        }
        let parts = try Part.all(in: text)
        guard parts.count > 1 else { throw .offer("it has no section") }
        func shared(_ name: String) -> [[String]] { parts[1][name] + parts[0][name] }
        guard let username = shared("ice-ufrag").first?.first, let password = shared("ice-pwd").first?.first,
            max(username.utf8.count, password.utf8.count) <= 256
        else { throw .offer("it needs ice-ufrag and ice-pwd of at most 256 bytes") }
        guard let digits = shared("fingerprint").first(where: { $0.first?.lowercased() == "sha-256" })?.last,
            let fingerprint = Hexadecimal.decode(digits.filter { $0 != ":" }), fingerprint.count == 32
        else { throw .offer("it needs a sha-256 fingerprint") }
        guard shared("setup").first != ["passive"] else { throw .offer("the client must begin DTLS") }
        credentials = Credentials(username: username, password: password, fingerprint: fingerprint)
        var bundled = Set(parts[0]["group"].first { $0.first == "BUNDLE" }?.dropFirst() ?? [])
        for part in parts.dropFirst() {
            let section = try part.section()
            guard bundled.remove(section.mid) != nil else { throw .offer("each section needs its own mid in BUNDLE") }
            sections.append(section)
        }
    }
}

/// The session's or one section's attributes, each split into words.
private struct Part {
    var kind = ""
    var attributes: [String: [[String]]] = [:]

    subscript(name: String) -> [[String]] { attributes[name] ?? [] }

    static func all(in text: String) throws(MediaRefusal) -> [Part] {
        func words(_ bytes: ArraySlice<UInt8>) -> [String] {
            bytes.split(separator: UInt8(ascii: " ")).map { String(decoding: $0, as: UTF8.self) }
        }
        var parts = [Part()]
        for line in Array(text.utf8).split(whereSeparator: { $0 == 10 || $0 == 13 }) {
            let value = line.dropFirst(2)
            if line.starts(with: "m=".utf8) {
                guard parts.count <= MediaLimits.sections else {
                    throw .offer("it has over \(MediaLimits.sections) sections")
                }
                parts.append(Part(kind: words(value).first ?? ""))
            } else if line.starts(with: "a=".utf8) {
                let name = value.prefix { $0 != UInt8(ascii: ":") }
                let key = String(decoding: name, as: UTF8.self)
                parts[parts.count - 1].attributes[key, default: []].append(words(value.dropFirst(name.count + 1)))
            }
        }
        return parts
    }

    func section() throws(MediaRefusal) -> SDPOffer.Section {
        let isVideo = kind == "video"
        guard isVideo || kind == "audio", let codec = types(of: isVideo ? "vp8/90000" : "opus/48000/2").first else {
            throw .offer("each section needs Opus or VP8")
        }
        guard let mid = self["mid"].first?.first, Self.isName(mid) else {
            throw .offer("a mid needs 1 to 16 letters or digits")
        }
        let isActive = self["inactive"].isEmpty
        var section = SDPOffer.Section(
            mid: mid, isVideo: isVideo, sends: isActive && self["recvonly"].isEmpty,
            receives: isActive && self["sendonly"].isEmpty, codecType: codec,
            repairType: isVideo ? retransmissionType(of: codec) : types(of: "red/48000/2").first)
        for words in self["extmap"] where words.count >= 2 {
            guard let id = UInt8(words[0].prefix { $0 != "/" }), (1...14).contains(id),
                let name = HeaderExtension(rawValue: words[1])
            else { continue }
            // Sound is never throttled, so feedback on its arrivals would only cost packets.
            if isVideo || name != .transportSequence { section.extensions[name] = id }
        }
        section.ssrcs = Set(self["ssrc"].prefix(64).compactMap { $0.first.flatMap { UInt32($0) } })
        if isVideo { section.layers = self["rid"].filter { $0.dropFirst().first == "send" }.compactMap(\.first) }
        guard section.layers.count <= MediaLimits.layers, section.layers.allSatisfy(Self.isName) else {
            throw .offer("a video has at most \(MediaLimits.layers) rids of 1 to 16 letters or digits")
        }
        return section
    }

    private func types(of codec: String) -> [UInt8] {
        // The types from 64 to 95 could be taken for RTCP (RFC 5761, 4).
        self["rtpmap"].filter { $0.last?.lowercased() == codec }.compactMap { UInt8($0[0]) }
            .filter { $0 < 64 || (96...127).contains($0) }
    }

    private func retransmissionType(of codec: UInt8) -> UInt8? {
        let parameter = Substring("apt=\(codec)")
        let named = self["fmtp"].first { $0.last?.split(separator: ";").contains(parameter) == true }?.first
        return types(of: "rtx/90000").first { String($0) == named }
    }

    /// Names return in the answer and in header extensions, where they must stay one short word.
    private static func isName(_ text: String) -> Bool {
        (1...16).contains(text.utf8.count)
            && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_".contains($0)) }
    }
}

extension MediaRefusal {
    fileprivate static func offer(_ reason: String) -> MediaRefusal { MediaRefusal(reason: "sdp: \(reason).") }
}
