import FluxCluster
import FluxCore

extension Session {
    /// Sends an op 4 to the user's owner.
    func send(_ request: VoiceStateRequest) {
        let (services, key, home) = (loop.services, key, loop.index)
        services.system.invoke(
            VoiceCalls.wish, on: .user(userID), request, replyOn: home, deadline: VoiceCalls.deadline
        ) {
            result in
            if case .failure(let error) = result {
                services.reach(key, from: home) { $0.refuse(request, APIError(error)) }
            }
        }
    }

    private func refuse(_ request: VoiceStateRequest, _ error: APIError) {
        if !identity.isBot, life.isReady { dispatch(StreamEvent(kind: .voiceRefusal, body: request.refusal(error))) }
    }

    /// Dispatches an event unless it names another session.
    func receiveIfOwn(_ event: StreamEvent) {
        guard var body = try? JSON.parse(event.body).objectValue,
            body["session_id"]?.stringValue ?? identifier == identifier
        else { return }
        if event.kind == .voiceServerUpdate {
            // This node's address, because the client is known to reach it.
            let parts = gatewayURL.split(separator: "/").dropFirst()
            body["endpoint"] = .string(parts.joined(separator: "/") + "/voice")
        }
        dispatch(StreamEvent(kind: event.kind, body: JSON.object(body).encoded()))
    }
}

extension EventKind {
    /// Whether a `session_id` in the body limits the event to that session. Its audience must be `users`.
    var mayNameSession: Bool { self == .voiceServerUpdate || self == .voiceRefusal || self == .callCreate }
}
