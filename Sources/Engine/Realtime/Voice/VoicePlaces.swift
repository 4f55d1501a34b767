import FluxCore

/// The hosts at which a user's sessions may have a voice state. A value without I/O.
/// It is not stored: a new owner learns it from the hosts' claims.
struct VoicePlaces {
    private var hosts: [SessionKey: Set<VoiceHost>] = [:]
    /// When sessions left without naming a host. A host that was unknown then is told when it claims.
    private var leftAt: [SessionKey: Timestamp] = [:]
    @Boxed private var newest: VoiceClaim?

    /// Returns the hosts that get the wish.
    mutating func route(_ wish: VoiceStateRequest) -> Set<VoiceHost> {
        let session = wish.state.session
        guard let host = wish.host else {
            leftAt[session] = wish.state.wishedAt
            return hosts.removeValue(forKey: session) ?? []
        }
        if wish.state.channelID == nil {
            hosts[session]?.remove(host)
        } else {
            hosts[session, default: []].insert(host)
        }
        return [host]
    }

    /// Returns the host that must give up its state, if any: a person has only one.
    mutating func take(_ claim: VoiceClaim, isBot: Bool) -> (host: VoiceHost, before: Timestamp)? {
        if let moment = leftAt[claim.session], claim.wishedAt < moment { return (claim.host, moment) }
        hosts[claim.session, default: []].insert(claim.host)
        guard !isBot else { return nil }
        let known = newest ?? claim
        let (older, newer) = known.wishedAt <= claim.wishedAt ? (known, claim) : (claim, known)
        newest = newer
        return older.host == newer.host ? nil : (older.host, newer.wishedAt)
    }

    /// Returns the hosts of a session that is over.
    @discardableResult
    mutating func forget(_ session: SessionKey) -> Set<VoiceHost> {
        leftAt[session] = nil
        return hosts.removeValue(forKey: session) ?? []
    }
}
