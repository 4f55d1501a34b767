import FluxCore

/// An encoder's offer (RFC 9725, 4.4): one video, and at most one sound.
struct EncoderOffer {
    let sdp: SDPOffer
    /// By the names of their sections.
    private(set) var tracks: [String: Track] = [:]

    init(_ text: String) throws(EncoderProblem) {
        do { sdp = try SDPOffer(text, isEncoder: true) } catch {
            switch error {
            case .invalid(let reason): throw .offer(reason)
            case .videoCodec: throw .videoCodec
            case .audioCodec: throw .audioCodec
            case .profile: throw .profile
            case .layers: throw .simulcast
            }
        }
        for section in sdp.sections {
            let track = Track(source: section.isVideo ? .screen : .screenSound)
            guard section.sends else { throw .offer("each section must send") }
            guard section.layers.count <= 1 else { throw .simulcast }
            guard !tracks.values.contains(track) else { throw .offer("it may have one video and one sound") }
            tracks[section.mid] = track
        }
        guard sdp.sections.contains(where: \.isVideo) else { throw .offer("it has no video") }
    }
}
