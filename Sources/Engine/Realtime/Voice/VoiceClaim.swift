import FluxCluster
import FluxCommands
import FluxCore

/// A host tells a user's owner that it keeps a voice state, and asks after its session.
struct VoiceClaim: Equatable {
    var host: VoiceHost
    var session: SessionKey
    var wishedAt: Timestamp
}

extension VoiceClaim: WireCodable {
    func encode(to writer: inout WireWriter) {
        writer.value(host.id)
        writer.bool(host.isGuild)
        writer.unsigned(session.rawValue)
        writer.value(wishedAt)
    }

    init(from reader: inout WireReader) throws(WireError) {
        self.init(
            host: VoiceHost(id: try reader.value(), isGuild: try reader.bool()),
            session: SessionKey(rawValue: try reader.unsigned()),
            wishedAt: try reader.value())
    }
}

/// The answer to a claim.
enum SessionStanding: UInt8, WireCodable {
    case present = 1
    /// It has waited for its client so long that it counts as offline.
    case absent = 2
    case unknown = 3

    func encode(to writer: inout WireWriter) { writer.byte(rawValue) }

    init(from reader: inout WireReader) throws(WireError) {
        self = try reader.numbered()
    }
}
