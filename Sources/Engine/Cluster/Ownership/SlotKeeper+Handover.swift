import FluxCore

/// Planned hand-overs, from both ends.
extension SlotKeeper {
    // MARK: The owner's end

    /// Begins to give away slots that should be elsewhere, as many as may be in flight.
    mutating func handOver() {
        if !resting.takeDue(at: now).isEmpty { mayMove = true }
        if mayMove {
            mayMove = false
            pendingMoves = held.compactMap { slot, _ in
                wantedOwner(of: slot) != identity.id && !handovers.contains(slot) ? slot : nil
            }
            pendingMoves.reverse()
        }
        offerSlots()
        if handovers.isEmpty, resting.isEmpty { (pauseDoublings, pace) = (0, HandoverPace()) }
        let isDone = isDraining && handovers.isEmpty && (held.isEmpty && waiting.isEmpty || view.successors.isEmpty)
        guard isDone != hasDrained else { return }
        hasDrained = isDone
        actions.append(.drained(isDone))
    }

    /// Offers of the slots to give away as many as may be in flight. One that cannot go now is looked at again when
    /// something has changed.
    private mutating func offerSlots() {
        guard !pendingMoves.isEmpty, rules.hasDatabase(at: now) else { return }
        let limit = isFit ? configuration.handovers : pace.batchSize(configuration)
        while handovers.count < limit, let slot = pendingMoves.popLast() {
            guard let epoch = held[slot], !handovers.contains(slot), !resting.contains(slot),
                let successor = successor(of: slot)
            else { continue }
            handovers[slot] = Handover(
                slot: slot, epoch: epoch, successor: successor, deadline: now + configuration.longestCopy)
            actions.append(.send(.offer(slot, epoch), to: successor.id))
        }
    }

    /// Who should own the slot instead of this node, if it can be given the slot now.
    private func successor(of slot: Slot) -> NodeIdentity? {
        guard let node = goal(of: slot), node != identity.id, let peer = peers[node], peer.isLinked,
            peer.health == .alive, peer.hasDatabase
        else { return nil }
        return view.members[node]?.member.identity
    }

    /// Where the slot should be; or, when this node must not keep it and has no link there, the best of those to whom it
    /// has one, who will send it on.
    private func goal(of slot: Slot) -> NodeID? {
        guard let node = wantedOwner(of: slot) else { return nil }
        return isFit || peers[node]?.isLinked == true ? node : detour(of: slot)
    }

    private func detour(of slot: Slot) -> NodeID? {
        Rendezvous(placement.candidates.filter { peers[$0.node]?.isLinked == true }).owner(of: slot)
    }

    /// A node says something about slots.
    public mutating func received(_ message: SlotMessage, from sender: NodeID, at now: Duration) -> [Action] {
        begin(at: now)
        switch message {
        case .offer(let slot, let epoch): hearOffer(of: slot, epoch, from: sender)
        case .accept(let slot, let epoch):
            guard moves(slot, epoch, to: sender, in: .offered) else { break }
            handovers[slot]?.phase = .flushing
            handovers[slot]?.deadline = now + pace.pauseLimit(configuration, doublings: pauseDoublings)
            handovers[slot]?.doublings = pauseDoublings
            actions.append(.pauseAndFlush(slot, epoch))
        case .decline(let slot, let epoch):
            guard moves(slot, epoch, to: sender, in: .offered) else { break }
            callOff(slot)
        case .callOff(let slot, let epoch):
            guard let offer = offers[slot], offer.owner == sender, offer.epoch == epoch else { break }
            offers.remove(slot)
            actions.append(.dropCopy(slot, epoch))
        case .granted(let slot, let epoch):
            // The sender has stopped answering, and nobody has had the slot since, so there is nothing to wait for.
            if let offer = offers[slot], offer.owner == sender, offer.epoch + 1 == epoch, epoch >= leases[slot].epoch {
                gain([slot: epoch])
                break
            }
            guard epoch > leases[slot].epoch, leases[slot].holder == nil || leases[slot].holder == sender else {
                needsLeases = true
                break
            }
            gainAfterWait([slot: epoch])
        case .routes(let routes): learn(routes)
        }
        return finish()
    }

    /// The state has arrived at the successor; or could not be sent.
    public mutating func copied(_ slot: Slot, _ epoch: Epoch, succeeded: Bool, at now: Duration) -> [Action] {
        begin(at: now)
        guard let handover = handovers[slot], handover.epoch == epoch, handover.phase == .sendingState else {
            return finish()
        }
        if succeeded, handover.deadline > now {
            handovers[slot]?.phase = .releasing
            actions.append(.release(slot, epoch, to: handover.successor))
        } else {
            callOff(slot)
        }
        return finish()
    }

    /// All that the slot has decided is committed; or could not be.
    public mutating func flushed(_ slot: Slot, _ epoch: Epoch, succeeded: Bool, at now: Duration) -> [Action] {
        begin(at: now)
        guard let handover = handovers[slot], handover.epoch == epoch, handover.phase == .flushing else {
            return finish()
        }
        if succeeded {
            handovers[slot]?.phase = .sendingState
            actions.append(.sendDifference(slot, epoch, to: handover.successor.id))
        } else {
            callOff(slot)
        }
        return finish()
    }

    /// The outcome of a release.
    public enum ReleaseOutcome: Hashable, Sendable {
        /// The successor owns the slot, at this epoch.
        case released(Epoch)
        /// Nothing was changed.
        case refused
        /// There was no answer.
        case unknown
    }

    /// Handles the outcome of releasing the slot that was held at `epoch`.
    public mutating func released(
        _ slot: Slot, _ epoch: Epoch, _ outcome: ReleaseOutcome, at now: Duration
    ) -> [Action] {
        begin(at: now)
        guard let handover = handovers[slot], handover.epoch == epoch, handover.phase == .releasing else {
            return finish()
        }
        switch outcome {
        case .released(let newEpoch): complete(handover, newEpoch)
        case .refused:
            callOff(slot)
            needsLeases = true
        case .unknown:
            handovers[slot]?.phase = .uncertain
            needsLeases = true
        }
        return finish()
    }

    /// A slot has been handed over after a pause of this length. Without such reports the configuration's numbers stand.
    public mutating func measured(pause: Duration, at now: Duration) -> [Action] {
        begin(at: now)
        pace.completed(after: pause)
        return finish()
    }

    /// A lease was read: it tells what became of a release whose answer was lost.
    mutating func conclude(_ row: Lease, isMine: Bool) {
        guard let handover = handovers[row.slot], handover.phase == .uncertain else { return }
        if isMine, row.epoch == handover.epoch {
            callOff(row.slot)
        } else if row.node == handover.successor.id, row.epoch > handover.epoch {
            complete(handover, row.epoch)
        }
        // Anything else is somebody else's, which `learn` takes care of.
    }

    private mutating func complete(_ handover: Handover, _ epoch: Epoch) {
        let (slot, successor) = (handover.slot, handover.successor)
        handovers[slot] = nil
        held[slot] = nil
        over[slot] = max(over[slot] ?? 0, handover.epoch)
        leases.learn(slot, holder: successor.id, incarnation: successor.incarnation, epoch: epoch)
        actions.append(.send(.granted(slot, epoch), to: successor.id))
        actions.append(.sendOn(slot, to: successor.id, epoch))
    }

    private mutating func callOff(_ slot: Slot) {
        guard let handover = handovers[slot] else { return }
        handovers[slot] = nil
        // The backoff grows with the pause, so that a slot which can never move still works most of the time.
        resting.append(slot, (), until: now + configuration.handoverBackoff * (1 << pauseDoublings))
        if handover.phase.isPaused, handover.deadline <= now, handover.doublings == pauseDoublings {
            pauseDoublings = min(pauseDoublings + 1, configuration.pauseDoublings)
        }
        actions.append(.send(.callOff(slot, handover.epoch), to: handover.successor.id))
        if handover.phase.isPaused { actions.append(.resume(slot, handover.epoch)) }
    }

    private func moves(_ slot: Slot, _ epoch: Epoch, to node: NodeID, in phase: Handover.Phase) -> Bool {
        guard let handover = handovers[slot] else { return false }
        return handover.epoch == epoch && handover.successor.id == node && handover.phase == phase
    }

    /// Calls off what took too long or has lost its aim, and looks after offers of which nothing was heard.
    mutating func endWhatIsLate() {
        // Work that begins in this turn cannot be overdue in it.
        guard isAimDoubtful || nextWakeUp <= now else { return }
        defer { isAimDoubtful = false }
        if !handovers.isEmpty {
            let isAimDoubtful = isAimDoubtful
            let over = handovers.all.filter { handover in
                handover.phase.canBeCalledOff
                    && (handover.deadline <= now || isAimDoubtful && !canFollow(handover))
            }
            for slot in over.map(\.slot).sorted() { callOff(slot) }
        }
        for (slot, offer) in offers.takeDue(at: now) {
            if peers[offer.owner]?.health.isLiving == true, now < offer.end {
                offers.append(slot, offer, until: now + configuration.offerTimeout)
            } else {
                actions.append(.dropCopy(slot, offer.epoch))
            }
            needsLeases = true
        }
    }

    /// Whether the hand-over still has its aim. Once the slot is paused it is not called off because another node would be
    /// a little better.
    private func canFollow(_ handover: Handover) -> Bool {
        let node = handover.successor.id
        guard let entry = view.members[node], entry.member.identity == handover.successor else { return false }
        return entry.isLinked && entry.health.isLiving
            && (handover.phase.isPaused || goal(of: handover.slot) == node)
    }

    // MARK: The successor's end

    private mutating func hearOffer(of slot: Slot, _ epoch: Epoch, from owner: NodeID) {
        let isWelcome =
            isFit && rules.hasDatabase(at: now) && held[slot] == nil && epoch >= leases[slot].epoch
            && (offers.contains(slot) || offers.count < configuration.acceptedOffers)
        guard isWelcome else {
            actions.append(.send(.decline(slot, epoch), to: owner))
            return
        }
        let offer = Offer(owner: owner, epoch: epoch, end: now + Offer.lifetime)
        offers.append(slot, offer, until: now + configuration.offerTimeout)
        leases.learn(slot, holder: owner, incarnation: peers[owner]?.incarnation, epoch: epoch)
        actions.append(.send(.accept(slot, epoch), to: owner))
    }
}
