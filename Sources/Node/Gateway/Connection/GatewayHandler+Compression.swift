import FluxCore
import FluxRealtime

/// Chooses what permessage-deflate compresses: large payloads for this connection alone. Events for many keep their shared frames.
extension GatewayHandler {
    /// Nil if a payload of this size is sent as it is.
    @inline(__always)
    func deflate(forBytes count: Int) -> PerMessageDeflate? {
        isDeflated && count >= PerMessageDeflate.minimumBytes ? loop.deflate : nil
    }

    /// - Returns: false if the run is not one to compress. Then nothing was written.
    @inline(__always)
    func writeCompressed(_ run: EventRun, first: UInt64) -> Bool {
        guard run.events.count == 1 else { return false }
        switch run.events[0].kind {
        case .ready, .guildCreate, .guildMembersChunk: break
        case .memberListUpdate where awaitsMemberList: awaitsMemberList = false
        default: return false
        }
        guard let deflate = deflate(forBytes: run.events[0].body.count) else { return false }
        writeRuns()
        frames.appendCompressed(with: deflate) { $0.append(run.events[0], sequence: first) }
        return true
    }
}
