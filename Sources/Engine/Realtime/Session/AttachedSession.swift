import FluxCore

/// One connection's hold on a session. When another connection takes the session up, this one's calls do nothing more.
final class AttachedSession: SessionHandle {
    private let key: SessionKey
    /// The session, while this connection holds it. It is ended by hand: a weak reference would slow every delivery.
    private var held: Session?
    /// The rows of the member list that this connection follows.
    private var memberList: MemberListRange?

    init(_ session: Session) {
        key = session.key
        held = session
    }

    var identifier: String { key.description }
    var hasUnavailableGuilds: Bool { held?.unavailableGuilds.isEmpty == false }

    func end() {
        follow(nil)
        held = nil
    }

    func heartbeat(acknowledged: UInt64?) {
        if let acknowledged { held?.ring.acknowledge(acknowledged) }
    }

    func updatePresence(_ body: JSON) -> Bool {
        guard let presence = SessionPresence(json: body, now: .now()) else { return false }
        if let session = held { session.loop.users.presenceChanged(presence, of: session) }
        return true
    }

    func updateVoiceState(_ body: JSON) -> Bool {
        guard let session = held else { return true }
        guard let request = VoiceStateRequest(body, of: session.userID, session: key) else { return false }
        session.send(request)
        return true
    }

    func requestMembers(_ body: JSON) -> Bool {
        guard let request = MemberRequest(json: body) else { return false }
        if let session = held, !session.loop.requestMembers(request, for: session) {
            session.loop.sessions.detach(session)?.close(.rateLimited)
        }
        return true
    }

    func followMemberList(_ body: JSON?) -> Bool {
        guard held?.watchList != nil else { return true }
        let range = body.flatMap(MemberListRange.init(json:))
        guard range != nil || body?["range"] == JSON.null else { return false }
        follow(range)
        return true
    }

    private func follow(_ range: MemberListRange?) {
        guard let session = held else { return }
        if let former = exchange(&memberList, with: range) { session.loop.memberLists.remove(session, from: former) }
        if let range { session.loop.memberLists.add(session, to: range) }
    }

    func requestSounds(_ body: JSON) -> Bool { answer(InfoRequest(sounds: body)) }

    func requestChannelInfo(_ body: JSON) -> Bool { answer(InfoRequest(channels: body)) }

    private func answer(_ request: InfoRequest?) -> Bool {
        if let request { held?.answer(request) }
        return request != nil
    }

    func watch(_ body: JSON) -> Bool {
        guard let request = WatchRequest(body) else { return false }
        held?.watch(request)
        return true
    }

    func send(_ body: JSON) -> Bool {
        guard let fields = body.objectValue, let channel = fields["channel_id"]?.snowflakeValue,
            let nonce = fields["nonce"]?.stringValue, (1...25).contains(nonce.unicodeScalars.count)
        else { return false }
        if let session = held { session.loop.sends.send(body, to: channel, nonce: nonce, from: session) }
        return true
    }

    func holdBack() { held?.holdBack() }

    func following(_ sequence: UInt64) -> FollowingDispatch { held?.following(sequence) ?? .none }

    func detach(closeCode: UInt16?) {
        guard let session = held else { return }
        let isFinal = closeCode == GatewayCloseCode.normal.rawValue || closeCode == GatewayCloseCode.goingAway.rawValue
        session.releaseTransport()
        session.loop.sessions.handle(isFinal ? .closed : .disconnected, in: session)
    }
}
