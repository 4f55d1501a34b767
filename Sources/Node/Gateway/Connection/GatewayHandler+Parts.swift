import FluxCore
import FluxRealtime

/// A claim that waits for its event.
struct PendingClaim {
    var kind: EventKind
    let claim: PartsClaim
    /// The body of an op 103 to perform after the event.
    var request: JSON?

    /// The average size of a part. A chunk's members seldom come together twice, so each gets a part.
    var partSize: Int { kind == .guildMembersChunk ? 256 : 4_096 }
}

/// Events in parts (protocol 10.10). Claims belong to the connection: the session holds, and replays, whole events.
extension GatewayHandler {
    /// Notes the `parts` of op 8 or op 14. - Returns: false if they are malformed.
    func takeClaim(in body: JSON?, for kind: EventKind) -> Bool {
        guard let parts = body?["parts"], !parts.isNull else { return true }
        guard let claim = PartsClaim(parts) else { return false }
        add(PendingClaim(kind: kind, claim: claim))
        return true
    }

    func add(_ pending: PendingClaim) {
        // Parts would get past the conversion that hides an address from a token, or that serves an older version.
        guard identity?.isBot == false, !frames.convertsEvents else { return }
        claims = (claims ?? []).filter { $0.kind != pending.kind } + [pending]
    }

    /// Returns the run, or its event in parts if a claim waits for it. Such events are a session's own, and come one by one.
    func inParts(_ run: EventRun) -> EventRun {
        guard run.events.count == 1, let event = run.events.first,
            let index = claims?.firstIndex(where: { $0.kind == event.kind }), let pending = claims?.remove(at: index)
        else { return run }
        if claims?.isEmpty == true { claims = nil }
        if event.kind == .ready || event.kind == .guildCreate, session?.hasUnavailableGuilds == true {
            add(PendingClaim(kind: .guildCreate, claim: pending.claim))
        }
        if let request = pending.request {
            // The session is in the middle of a delivery, and not even a refusal may come before READY.
            loop.eventLoop.assumeIsolated().execute { if case .none = self.ending { self.perform(.request, request) } }
        }
        let body = pending.claim.response(
            with: EventParts(event.body, size: pending.partSize),
            sessionID: event.kind == .ready ? session?.identifier : nil)
        return EventRun([StreamEvent(kind: event.kind, body: body)])
    }
}
