import FluxCluster
import FluxCore

/// A host tells a user's owner that it keeps a voice state, and asks after its session.
struct VoiceClaim: WireStruct, Equatable {
    var host: VoiceHost
    var session: SessionKey
    var wishedAt: Timestamp
}

/// The answer to a claim.
enum SessionStanding: UInt8, WireCodable {
    case present = 1
    /// It has waited for its client so long that it counts as offline.
    case absent = 2
    case unknown = 3
}
