import FluxCore

/// The reason why a seat's media end, with its close code of the voice gateway.
struct MediaRefusal: Error, Equatable {
    var code: UInt16 = 4002
    var reason: String

    var signal: MediaSignal { .close(code: code, reason: reason) }

    static let nothingToResume = MediaRefusal(code: 4006, reason: "The media session is over.")
    static let silent = MediaRefusal(code: 4009, reason: "No media packet has reached the server for 30 seconds.")
    static let noCipher = MediaRefusal(code: 4015, reason: "The server cannot encrypt.")
}

/// The messages of the voice gateway that concern media.
enum MediaOpcode: Int {
    case selectProtocol = 1
    case ready = 2
    case sessionDescription = 4
    case speaking = 5
    case resumed = 9
    case clientsConnect = 11
    case clientDisconnect = 13
    case heights = 100
    case quality = 101
    case limit = 102
    case codec = 103
    case demand = 104
    case activity = 105
    case viewers = 106
    case interruptions = 107
}

enum MediaSource: String {
    case microphone, camera, screen
    case screenSound = "screen_sound"

    var isVideo: Bool { self == .camera || self == .screen }

    func isAllowed(by grant: MediaGrant) -> Bool {
        switch self {
        case .microphone: grant.speaks
        case .camera: grant.showsCamera
        case .screen: grant.showsScreen
        case .screenSound: grant.playsScreenSound
        }
    }
}

/// The use of one section of an offer.
struct Track: Hashable {
    var source: MediaSource
    /// The person whose source arrives here; nil for the offerer's own.
    var user: UserID?
}

/// A client's message to the media engine, checked.
enum MediaRequest {
    /// The tracks are keyed by their sections' names.
    case offer(SDPOffer, tracks: [String: Track])
    case plainUDP(BotCipher.Mode, port: Int?)
    case heights([String: Int])
    /// The flags are 1 for the microphone, 2 for a stream's sound and 4 for priority.
    case speaking(Int)
    case activity

    /// Nil for an op without meaning here. Discord's libraries send some.
    init?(op: Int, _ body: JSON) throws(MediaRefusal) {
        switch MediaOpcode(rawValue: op) {
        case .selectProtocol where body["protocol"] == "webrtc":
            let offer: SDPOffer
            do { offer = try SDPOffer(body["sdp"]?.stringValue ?? "") } catch {
                throw MediaRefusal(reason: "sdp: \(error.reason).")
            }
            self = .offer(offer, tracks: try Self.tracks(body["tracks"], in: offer))
        case .selectProtocol where body["protocol"] == "udp":
            guard let mode = body["data"]?["mode"]?.stringValue.flatMap(BotCipher.Mode.init) else {
                throw MediaRefusal(code: 4016, reason: "Unknown encryption mode.")
            }
            self = .plainUDP(mode, port: body["data"]?["port"]?.coercedInt)
        case .selectProtocol: throw MediaRefusal(code: 4012, reason: "Unknown protocol.")
        case .heights: self = .heights(try Self.heights(body["heights"]))
        case .speaking: self = .speaking((body["speaking"]?.coercedInt ?? (body["speaking"] == true ? 1 : 0)) & 7)
        case .activity: self = .activity
        default: return nil
        }
    }

    private static func heights(_ json: JSON?) throws(MediaRefusal) -> [String: Int] {
        let refusal = MediaRefusal(
            reason: "heights: expected at most \(MediaLimits.sections) mids with numbers from 0.")
        guard let members = json?.objectValue?.members, members.count <= MediaLimits.sections else { throw refusal }
        var heights: [String: Int] = [:]
        for member in members {
            guard let height = member.value.coercedDouble, height >= 0 else { throw refusal }
            heights[member.key] = Int(min(height, 0x3FFF))
        }
        return heights
    }

    private static func tracks(_ json: JSON?, in offer: SDPOffer) throws(MediaRefusal) -> [String: Track] {
        guard let list = json?.arrayValue else { throw MediaRefusal(reason: "tracks: expected a list.") }
        var unused = Dictionary(uniqueKeysWithValues: offer.sections.map { ($0.mid, $0) })
        var tracks: [String: Track] = [:]
        var seen: Set<Track> = []
        for (index, entry) in list.enumerated() {
            func refusal(_ reason: String) -> MediaRefusal { MediaRefusal(reason: "tracks.\(index): \(reason).") }
            guard let mid = entry["mid"]?.stringValue, let section = unused.removeValue(forKey: mid) else {
                throw refusal("its mid names no free section")
            }
            guard let source = entry["source"]?.stringValue.flatMap(MediaSource.init), source.isVideo == section.isVideo
            else { throw refusal("its source does not fit the section") }
            let track = Track(source: source, user: entry["user_id"]?.snowflakeValue)
            guard track.user != nil || entry["user_id"]?.isNull != false else { throw refusal("its user_id is no id") }
            guard track.user == nil ? section.sends : section.receives else {
                throw refusal("the section has the other direction")
            }
            guard seen.insert(track).inserted else { throw refusal("this source is listed twice") }
            tracks[mid] = track
        }
        return tracks
    }
}
