import FluxCluster
import FluxCore
import NIOCore

extension UserActor {
    /// A node's relay wants the user's stream.
    func register(_ request: RelayRegistration, _ respond: Responder<RelayWelcome>) {
        let gaps = succession.gaps(after: request.position, request.view)
        let acks = succession.missedAcks(request.view, in: state)?.missed ?? []
        guard !gaps.isEmpty || !acks.isEmpty else { return respond(welcome(request, corrections: [])) }
        Task {
            // An ack names its guild only if this node has looked its channel up.
            _ = try? await self.reachable(acks.compactMap { ReadAck($0.json)?.channelID })
            let corrections = await self.corrections(for: gaps)
            guard self.isCurrent else { return respond.fail(SlotLoss.notBegun) }
            respond(self.welcome(request, corrections: corrections))
        }
    }

    /// Asks the DMs for the missed events. - Returns: nothing, unless every gap is filled.
    private func corrections(for gaps: [DirectGap]) async -> [ChannelCorrection] {
        // The relay waits five seconds for its answer.
        let end = Int64(loop.now) + 4_000
        var corrections: [ChannelCorrection] = []
        for gap in gaps {
            let answer = try? await services.system.invoke(
                ChannelCalls.missed, on: ChannelLocation(guildID: nil).address(of: gap.shown.channelID),
                DirectLogRequest(recipientID: userID, head: gap.shown),
                deadline: .milliseconds(max(1, end - Int64(loop.now))))
            guard let answer, let correction = gap.correction(from: answer, for: state) else { return [] }
            corrections.append(correction)
        }
        return corrections
    }

    private func welcome(_ request: RelayRegistration, corrections: [ChannelCorrection]) -> RelayWelcome {
        services.links.grant(to: request.node)
        let key = publisher.key
        var acks = succession.missedAcks(request.view, in: state)
        let bodies = (acks?.missed ?? []).map { followBadges($0.kind, body: $0.body) }
        acks?.missed = bodies.map { StreamEvent(kind: .messageAck, body: $0) }
        let next = succession.next(
            after: request.position, request.view, corrections: corrections, acks: acks, last: publisher.position,
            view: view
        ) { loop.relays.emitted(key, after: $0) }
        loop.relays.attach(
            request.node, registration: request.number, to: key, at: publisher.position, replaying: next.replayed,
            now: loop.now)
        perform(conversations.followed())
        if isComparisonDeferred { compareSoon() }
        if next.needsResend, !exchange(&isMadeUpFor, with: true) {
            // The former owner may have died with counts, receipts and presences, which `version` does not cover.
            compareSoon()
            friends.uncertain = Set(state.friendIDs)
            askFriends(state.friendIDs, after: Self.friendsDelay)
        }
        return RelayWelcome(owner: services.system.identity.id, continuation: next.continuation)
    }
}
