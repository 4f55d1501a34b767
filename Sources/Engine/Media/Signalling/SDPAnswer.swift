import FluxCore
import FluxSecurity
import NIOCore

/// The server's SDP answer. The server is ICE-lite, and DTLS-passive unless the offerer is.
struct SDPAnswer {
    var offer: SDPOffer
    var tracks: [String: Track]
    /// The SSRC of each section on which the server sends. Retransmissions use the next number.
    var ssrcs: [String: UInt32]
    var credentials: Credentials
    var addresses: [SocketAddress]
    /// Bits a second for a microphone.
    var bitrate: Int
    /// Counts a connection's answers.
    var version: Int

    var text: String {
        let fingerprint = credentials.fingerprint.map { Hexadecimal.encode([$0]).uppercased() }.joined(separator: ":")
        var lines = [
            "v=0", "o=- 1 \(version) IN IP4 0.0.0.0", "s=-", "t=0 0", "a=ice-lite", "a=msid-semantic: WMS *",
            "a=group:BUNDLE \(offer.sections.map(\.mid).joined(separator: " "))", "a=ice-ufrag:\(credentials.username)",
            "a=ice-pwd:\(credentials.password)", "a=fingerprint:sha-256 \(fingerprint)",
        ]
        for (index, section) in offer.sections.enumerated() {
            lines += head(of: section)
            for format in section.formats {
                lines += section.isVideo ? videoCodec(format, of: section) : audioCodec(format, of: section)
            }
            lines += use(of: section)
            if index == 0 { lines += candidates }
        }
        return lines.joined(separator: "\r\n") + "\r\n"
    }

    private func head(of section: SDPOffer.Section) -> [String] {
        // A browser sends the first type. For sound that is RED.
        let order = section.formats.flatMap { format -> [UInt8?] in
            section.isVideo ? [format.type, format.repairType] : [format.repairType, format.type]
        }
        let types = order.compactMap { $0?.description }.joined(separator: " ")
        var lines = ["m=\(section.isVideo ? "video" : "audio") 9 UDP/TLS/RTP/SAVPF \(types)", "c=IN IP4 0.0.0.0"]
        lines += [
            "a=mid:\(section.mid)", "a=setup:\(offer.isPassive ? "active" : "passive")", "a=rtcp-mux", "a=rtcp-rsize",
        ]
        for name in HeaderExtension.allCases {
            if let id = section.extensions[name] { lines.append("a=extmap:\(id) \(name.rawValue)") }
        }
        return lines
    }

    private func audioCodec(_ format: SDPOffer.Format, of section: SDPOffer.Section) -> [String] {
        let opus = format.type
        // All but one's own microphone may be music, whose quiet passages must not be taken for silence.
        let use =
            tracks[section.mid] == Track(source: .microphone)
            ? "usedtx=1;maxaveragebitrate=\(bitrate)"
            : "stereo=1;sprop-stereo=1;maxaveragebitrate=\(MediaLimits.screenSoundBitrate)"
        var lines = ["a=rtpmap:\(opus) opus/48000/2", "a=fmtp:\(opus) minptime=10;useinbandfec=1;\(use)"]
        if let red = format.repairType { lines += ["a=rtpmap:\(red) red/48000/2", "a=fmtp:\(red) \(opus)/\(opus)"] }
        return lines
    }

    private func videoCodec(_ format: SDPOffer.Format, of section: SDPOffer.Section) -> [String] {
        let type = format.type
        var lines = [
            "a=rtpmap:\(type) \(format.codec.rawValue)/90000", "a=rtcp-fb:\(type) nack", "a=rtcp-fb:\(type) nack pli",
        ]
        if section.extensions[.transportSequence] != nil { lines.append("a=rtcp-fb:\(type) transport-cc") }
        if let profile = format.profile {
            // Level 4.2 allows 1080p at 60 frames.
            lines.append("a=fmtp:\(type) level-asymmetry-allowed=1;packetization-mode=1;profile-level-id=\(profile)2a")
        }
        if let rtx = format.repairType { lines += ["a=rtpmap:\(rtx) rtx/90000", "a=fmtp:\(rtx) apt=\(type)"] }
        return lines
    }

    private func use(of section: SDPOffer.Section) -> [String] {
        guard let track = tracks[section.mid], let user = track.user, let ssrc = ssrcs[section.mid] else {
            var lines = [tracks[section.mid] == nil ? "a=inactive" : "a=recvonly"]
            // An idle section keeps its layers, because a browser cannot get back the ones that an answer left out.
            lines += section.layers.map { "a=rid:\($0) recv" }
            if !section.layers.isEmpty { lines.append("a=simulcast:recv \(section.layers.joined(separator: ";"))") }
            return lines
        }
        // Browsers keep the tracks of one stream in step: a face with its voice, and a screen with its sound.
        let stream = track.source == .microphone || track.source == .camera ? "\(user)" : "\(user)-screen"
        var lines = [
            "a=sendonly", "a=msid:\(stream) \(track.source.rawValue)-\(ssrc)", "a=ssrc:\(ssrc) cname:\(stream)",
        ]
        if section.isVideo, section.formats.contains(where: { $0.repairType != nil }) {
            lines += ["a=ssrc:\(ssrc + 1) cname:\(stream)", "a=ssrc-group:FID \(ssrc) \(ssrc + 1)"]
        }
        return lines
    }

    /// Each address by UDP and, with a lower priority, by TCP (RFC 6544).
    private var candidates: [String] {
        var lines: [String] = []
        for (index, address) in addresses.enumerated() {
            let place = "\(address.ipAddress ?? "") \(address.port ?? 0) typ host"
            lines.append("a=candidate:u\(index) 1 udp \(0x7EFF_FFFF - index * 256) \(place)")
            lines.append("a=candidate:t\(index) 1 tcp \(0x4AFF_FFFF - index * 256) \(place) tcptype passive")
        }
        return lines + ["a=end-of-candidates"]
    }
}
