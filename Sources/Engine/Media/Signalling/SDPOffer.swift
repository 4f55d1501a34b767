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

/// The parts of an SDP offer (RFC 8829) that the engine uses. All sections share one connection.
struct SDPOffer {
    enum Flaw: Error, Equatable {
        case invalid(String)
        case videoCodec, audioCodec, profile, layers

        var reason: String {
            switch self {
            case .invalid(let reason): reason
            case .videoCodec, .profile: "video needs VP8, or H.264 in the baseline profile"
            case .audioCodec: "sound needs Opus"
            case .layers: "a video has at most \(MediaLimits.layers) rids of 1 to 16 letters or digits"
            }
        }
    }

    /// A codec, with the numbers that a section gives to it.
    struct Format {
        var codec: Codec
        var type: UInt8
        /// The payload type that makes up for losses: RED for sound, RTX for video.
        var repairType: UInt8?
        /// H.264's profile, in four hexadecimal digits.
        var profile: String?

        func includes(_ payloadType: UInt8) -> Bool { payloadType == type || payloadType == repairType }
    }

    struct Section {
        var mid: String
        var isVideo: Bool
        var sends: Bool
        var receives: Bool
        /// One for each codec, the preferred one first. Never empty.
        var formats: [Format]
        var extensions: [HeaderExtension: UInt8] = [:]
        /// The names of a video's sizes, smallest first. Empty if it has one size.
        var layers: [String] = []
        var ssrcs: Set<UInt32> = []
    }

    let credentials: Credentials
    /// The offerer waits for the server to begin DTLS, as ffmpeg does.
    let isPassive: Bool
    private(set) var sections: [Section] = []

    /// - Parameter isEncoder: it may be passive, and use H.264's Main and High profiles.
    init(_ text: String, isEncoder: Bool = false) throws(Flaw) {
        guard text.utf8.count <= MediaLimits.offerBytes else {
            throw .invalid("it has over \(MediaLimits.offerBytes) bytes")
        }
        let parts = try Part.all(in: text)
        guard parts.count > 1 else { throw .invalid("it has no section") }
        func shared(_ name: String) -> [[String]] { parts[1][name] + parts[0][name] }
        guard let username = shared("ice-ufrag").first?.first, let password = shared("ice-pwd").first?.first,
            max(username.utf8.count, password.utf8.count) <= 256
        else { throw .invalid("it needs ice-ufrag and ice-pwd of at most 256 bytes") }
        guard let digits = shared("fingerprint").first(where: { $0.first?.lowercased() == "sha-256" })?.last,
            let fingerprint = Hexadecimal.decode(digits.filter { $0 != ":" }), fingerprint.count == 32
        else { throw .invalid("it needs a sha-256 fingerprint") }
        isPassive = shared("setup").first == ["passive"]
        guard isEncoder || !isPassive else { throw .invalid("the client must begin DTLS") }
        credentials = Credentials(username: username, password: password, fingerprint: fingerprint)
        var bundled = Set(parts[0]["group"].first { $0.first == "BUNDLE" }?.dropFirst() ?? [])
        for part in parts.dropFirst() {
            let section = try part.section(isEncoder: isEncoder)
            guard bundled.remove(section.mid) != nil else { throw .invalid("each section needs its own mid in BUNDLE") }
            sections.append(section)
        }
    }
}

/// The session's or one section's attributes, each split into words.
private struct Part {
    /// The words of the m-line: the kind, and behind port and protocol the payload types, the preferred one first.
    var media: [String] = []
    var attributes: [String: [[String]]] = [:]

    subscript(name: String) -> [[String]] { attributes[name] ?? [] }

    static func all(in text: String) throws(SDPOffer.Flaw) -> [Part] {
        func words(_ bytes: ArraySlice<UInt8>) -> [String] {
            bytes.split(separator: UInt8(ascii: " ")).map { String(decoding: $0, as: UTF8.self) }
        }
        var parts = [Part()]
        for line in Array(text.utf8).split(whereSeparator: { $0 == 10 || $0 == 13 }) {
            let value = line.dropFirst(2)
            if line.starts(with: "m=".utf8) {
                guard parts.count <= MediaLimits.sections else {
                    throw .invalid("it has over \(MediaLimits.sections) sections")
                }
                parts.append(Part(media: words(value)))
            } else if line.starts(with: "a=".utf8) {
                let name = value.prefix { $0 != UInt8(ascii: ":") }
                let key = String(decoding: name, as: UTF8.self)
                parts[parts.count - 1].attributes[key, default: []].append(words(value.dropFirst(name.count + 1)))
            }
        }
        return parts
    }

    func section(isEncoder: Bool) throws(SDPOffer.Flaw) -> SDPOffer.Section {
        let isVideo = media.first == "video"
        let formats = isVideo ? try videoFormats(isEncoder: isEncoder) : media.first == "audio" ? soundFormats : []
        guard !formats.isEmpty else { throw isVideo ? .videoCodec : .audioCodec }
        guard let mid = self["mid"].first?.first, Self.isName(mid) else {
            throw .invalid("a mid needs 1 to 16 letters or digits")
        }
        let isActive = self["inactive"].isEmpty
        var section = SDPOffer.Section(
            mid: mid, isVideo: isVideo, sends: isActive && self["recvonly"].isEmpty,
            receives: isActive && self["sendonly"].isEmpty, formats: formats)
        for words in self["extmap"] where words.count >= 2 {
            guard let id = UInt8(words[0].prefix { $0 != "/" }), (1...14).contains(id),
                let name = HeaderExtension(rawValue: words[1])
            else { continue }
            // Sound is never throttled, so feedback on its arrivals would only cost packets.
            if isVideo || name != .transportSequence { section.extensions[name] = id }
        }
        // ffmpeg names the SSRC of its retransmissions only in the group.
        let ssrcs = self["ssrc"].compactMap(\.first) + self["ssrc-group"].flatMap { $0.dropFirst() }
        section.ssrcs = Set(ssrcs.prefix(64).compactMap { UInt32($0) })
        if isVideo { section.layers = self["rid"].filter { $0.dropFirst().first == "send" }.compactMap(\.first) }
        guard section.layers.count <= MediaLimits.layers, section.layers.allSatisfy(Self.isName) else {
            throw .layers
        }
        return section
    }

    private var soundFormats: [SDPOffer.Format] {
        types(of: "opus/48000/2").prefix(1).map {
            SDPOffer.Format(codec: .opus, type: $0, repairType: types(of: "red/48000/2").first)
        }
    }

    private func videoFormats(isEncoder: Bool) throws(SDPOffer.Flaw) -> [SDPOffer.Format] {
        var parameters: [UInt8: [Substring]] = [:]
        for words in self["fmtp"] {
            guard let type = words.first.flatMap({ UInt8($0) }) else { continue }
            parameters[type] = words.dropFirst().joined().lowercased().split(separator: ";", maxSplits: 16)
        }
        let retransmissionTypes = types(of: "rtx/90000")
        func format(_ codec: Codec, _ type: UInt8, profile: String? = nil) -> SDPOffer.Format {
            let repairType = retransmissionTypes.first { parameters[$0]?.contains("apt=\(type)") == true }
            return SDPOffer.Format(codec: codec, type: type, repairType: repairType, profile: profile)
        }
        var formats = types(of: "vp8/90000").prefix(1).map { format(.vp8, $0) }
        // Every decoder of H.264 plays the baseline profile, so browsers are held to it. An encoder cannot be told what to send.
        let profiles = isEncoder ? H264Payload.profiles : [66]
        let h264 = types(of: "h264/90000").filter { parameters[$0]?.contains("packetization-mode=1") == true }
        for type in h264 {
            let name = "profile-level-id="
            guard let id = parameters[type]?.first(where: { $0.hasPrefix(name) }),
                case let profile = String(id.dropFirst(name.count).prefix(4)),
                let number = Hexadecimal.decode(profile)?.first, profiles.contains(Int(number))
            else { continue }
            formats.append(format(.h264, type, profile: profile))
            break
        }
        guard !formats.isEmpty || h264.isEmpty else { throw .profile }
        func rank(_ format: SDPOffer.Format) -> Int { media.dropFirst(3).firstIndex(of: String(format.type)) ?? .max }
        return formats.sorted { rank($0) < rank($1) }
    }

    private func types(of codec: String) -> [UInt8] {
        // The types from 64 to 95 could be taken for RTCP (RFC 5761, 4).
        let all = self["rtpmap"].filter { $0.last?.lowercased() == codec }.compactMap { UInt8($0[0]) }
        return Array(all.filter { $0 < 64 || (96...127).contains($0) }.prefix(32))
    }

    /// Names return in the answer and in header extensions, where they must stay one short word.
    private static func isName(_ text: String) -> Bool {
        (1...16).contains(text.utf8.count)
            && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_".contains($0)) }
    }
}
