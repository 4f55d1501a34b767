import FluxCluster
import FluxCore
import FluxRealtime

/// Brings the sends of clients to the owners of channels, as `ActorLoop` does around production's `StalledCalls`: they wait for an
/// owner and a link, leave again when either is lost, and are taken in the order in which they were made.
extension ChatNode {
    private static let tick = Duration.milliseconds(50)
    private static let timeout = Duration.seconds(60)
    private static let stallTicks: Int64 = 600

    private var currentTick: Int64 { Int64(world.now.inMilliseconds / 50) }

    /// Makes a send; answered once.
    /// - Parameter failed: is told at once when a try fails, even if that answer gets lost.
    func send(
        _ nonce: NonceTable.Key, in channel: ChannelID, failed: @escaping () -> Void,
        _ completion: @escaping (ChannelOwner.Answer) -> Void
    ) {
        guard let place = world.places[channel] else { return completion(.refused) }
        lastCall += 1
        let call = SendCall(
            order: lastCall, nonce: nonce, channel: channel, place: place, deadline: world.now + Self.timeout,
            failed: failed, completion: completion)
        sends[call.order] = call
        startTicking()
        route(call)
    }

    // MARK: On the way

    private func route(_ call: SendCall) {
        guard !stalledSends.holds(call.address), !stalledSends.waitsForAnswer(call.address) else {
            return stall(call)
        }
        let known = slots[call.address.slot]
        guard let owner = known.node, let process = owner == id ? self : links[owner] else { return stall(call) }
        call.attempts += 1
        call.sentTo = owner
        world.auditor.trace(world.now, "node \(id) sends \(call.nonce.nonce) to node \(owner), epoch \(known.epoch)")
        if world.bug != .sendsOvertake { stalledSends.left(call, order: call.order, to: call.address) }
        guard owner != id else { return take(call, at: known.epoch, from: self) }
        let target = world.bug == .sendsOutliveOwner ? world.nodes[owner] ?? process : process
        world.sendInOrder(from: self, to: target) { [self] in $0.take(call, at: known.epoch, from: self) }
    }

    /// At the owner, or whoever was taken for it.
    private func take(_ call: SendCall, at epoch: Epoch, from edge: ChatNode) {
        guard owned[call.place.slot] == epoch || world.bug == .sendsOutliveOwner else {
            return redirect(call, to: edge)
        }
        admit(call.place.slot) { [self] isOwner in
            guard isOwner else { return redirect(call, to: edge) }
            channel(call.channel, in: call.place) { [self] owner in
                guard let owner else {
                    // The slot was lost meanwhile, or the channel cannot be read.
                    guard owned[call.place.slot] != nil else { return redirect(call, to: edge) }
                    return answer(call, to: edge, .notCommitted)
                }
                owner.send(call.nonce) { [self] in answer(call, to: edge, $0) }
            }
        }
    }

    private func redirect(_ call: SendCall, to edge: ChatNode) {
        let known = slots[call.place.slot]
        reply(to: edge) { [id] edge in
            guard edge.waits(for: call, from: id) else { return }
            edge.redirected(call, known)
        }
    }

    private func answer(_ call: SendCall, to edge: ChatNode, _ answer: ChannelOwner.Answer) {
        if answer.isFailure { call.failed() }
        reply(to: edge) { [id] edge in
            guard edge.waits(for: call, from: id) else { return }
            if case .slotLost = answer { return edge.makeAgain(with: call) }
            edge.finish(call, answer, isAnswered: true)
        }
    }

    private func reply(to edge: ChatNode, _ work: @escaping (ChatNode) -> Void) {
        if edge === self { work(self) } else { world.sendInOrder(from: self, to: edge, work) }
    }

    private func waits(for call: SendCall, from node: NodeID) -> Bool {
        sends[call.order] === call && call.sentTo == node
    }

    // MARK: Back again

    private func redirected(_ call: SendCall, _ known: SlotTable.Assignment) {
        let address = call.address
        let wait: Duration = call.attempts <= 1 ? .zero : .milliseconds(10 << min(call.attempts - 1, 5))
        makeAgain(with: call)
        if let node = known.node, node != id {
            learn([Route(slot: address.slot, node: node, epoch: known.epoch)])
        }
        world.after(wait, on: self) { [self] in wakeSends { $0 == address } }
    }

    /// One came back and waits, and with it what is in flight to the same channel.
    private func makeAgain(with call: SendCall) {
        stall(call)
        stallAll(stalledSends.callBack(from: call.address))
    }

    private func stallAll(_ calls: [SendCall]) {
        for call in calls where sends[call.order] === call && !call.isStalled { stall(call) }
    }

    /// The link to a node is there.
    func linkMade(to peer: NodeID) {
        links[peer] = world.nodes[peer]
        wakeSends { [slots] in slots.owner(of: $0.slot) == peer }
    }

    /// Repeats the sends that were in flight over a lost link.
    func loseSends(to peer: NodeID) {
        links[peer] = nil
        for call in sends.values.filter({ $0.sentTo == peer }).sorted(by: { $0.order < $1.order })
        where call.sentTo == peer { makeAgain(with: call) }
    }

    /// These slots have other owners, or have them anew.
    func sendsMoved(_ slots: Set<Slot>) {
        stallAll(stalledSends.callBack(from: slots))
        for call in sends.values where call.isStalled && slots.contains(call.place.slot) { call.attempts = 0 }
        wakeSends { slots.contains($0.slot) }
    }

    // MARK: Waiting

    private func stall(_ call: SendCall) {
        call.sentTo = nil
        let end = call.stallEnd ?? currentTick + Self.stallTicks
        call.stallEnd = end
        call.isStalled = stalledSends.stall(
            call, order: call.order, bytes: 1, at: call.address, until: end,
            nextTry: currentTick + 1 << min(Int64(max(call.attempts, 1) - 1), 3))
        if !call.isStalled { finish(call, .notCommitted, isAnswered: false) }
    }

    private func wakeSends(where condition: (ActorAddress) -> Bool) {
        if !stalledSends.isEmpty { routeAgain(stalledSends.take(where: condition)) }
    }

    private func routeAgain(_ calls: [SendCall]) {
        for call in calls { call.isStalled = false }
        for call in calls where sends[call.order] === call { route(call) }
    }

    private func startTicking() {
        guard !sendsAreTicking else { return }
        sendsAreTicking = true
        world.after(Self.tick, on: self) { [unowned self] in
            sendsAreTicking = false
            let late = sends.values.filter { $0.deadline <= world.now }.sorted { $0.order < $1.order }
            for call in late + stalledSends.expire(at: currentTick) { finish(call, .notCommitted, isAnswered: false) }
            routeAgain(stalledSends.takeDue(at: currentTick))
            if !sends.isEmpty { startTicking() }
        }
    }

    private func finish(_ call: SendCall, _ answer: ChannelOwner.Answer, isAnswered: Bool) {
        guard sends.removeValue(forKey: call.order) != nil else { return }
        if call.isStalled { stalledSends.remove(order: call.order, at: call.address) }
        let slot = call.place.slot
        if stalledSends.ended(order: call.order, at: call.address, isAnswered: isAnswered) {
            world.atEndOfTurn { [self] in wakeSends { $0.slot == slot } }
        }
        if answer.isFailure { call.failed() }
        call.completion(answer)
    }
}
