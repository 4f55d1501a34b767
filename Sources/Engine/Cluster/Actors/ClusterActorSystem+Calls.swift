import FluxCore
import NIOCore

extension ClusterActorSystem {
    /// Makes a hot call. `completion` runs once, on the loop `replyOn` (without one: the current loop, or the first when the
    /// caller is on none), never inside `invoke`.
    ///
    /// Calls of one loop to one actor run in the order they were made, as long as the actor's owner does not change; calls
    /// whose `replyOn` is another loop than the current one are ordered as calls of that loop.
    public func invoke<Target, Arguments, Reply>(
        _ call: ActorCall<Target, Arguments, Reply>, on address: ActorAddress, _ arguments: Arguments,
        replyOn index: Int? = nil, deadline: TimeAmount = .seconds(5),
        completion: @escaping @Sendable (Result<Reply, CallError>) -> Void
    ) {
        invoke(call, on: address, arguments, for: nil, replyOn: index, deadline: deadline, completion: completion)
    }

    /// Makes a hot call that a request waits for.
    package func invoke<Target, Arguments, Reply>(
        _ call: ActorCall<Target, Arguments, Reply>, on address: ActorAddress, _ arguments: Arguments,
        for trace: RequestTrace?, replyOn index: Int? = nil, deadline: TimeAmount,
        onRepeat: (@Sendable () -> Void)? = nil, completion: @escaping @Sendable (Result<Reply, CallError>) -> Void
    ) {
        let current = mesh.currentIndex
        let home = loops[index ?? current ?? 0]
        let outstanding = HotCall(
            call, address: address, arguments: arguments, deadline: .now() + deadline, home: home, trace: trace,
            onRepeat: onRepeat, completion: completion)
        if current == home.executor.index {
            home.begin(outstanding)
        } else {
            home.post { $0.begin(outstanding) }
        }
    }

    /// Makes a hot call and waits for its reply; for callers that are tasks. Throws the application's own error, or
    /// `CallError`.
    public func invoke<Target, Arguments, Reply>(
        _ call: ActorCall<Target, Arguments, Reply>, on address: ActorAddress, _ arguments: Arguments,
        deadline: TimeAmount = .seconds(5)
    ) async throws -> Reply {
        try await withCheckedThrowingContinuation { continuation in
            invoke(call, on: address, arguments, for: .current, deadline: deadline) { result in
                continuation.resume(with: result.mapError(\.thrown))
            }
        }
    }

    /// The actors of a slot that are active here. On the slot's loop.
    public func active(in slot: Slot) -> [any KeyedActor] {
        loops[mesh.index(of: slot)].residents(of: slot)
    }

    /// Sends an event to another node; false when there is no link, its queue is full, or the node speaks a version that does
    /// not know the event. Events of one thread to one node
    /// over one lane arrive in order while the link lives. The control lane is for what is small and must not wait behind
    /// events of streams.
    @discardableResult
    public func send(
        event: ClusterEvent, to node: NodeID, over lane: TransportLane = .bulk,
        _ payload: (inout WireWriter) -> Void
    ) -> Bool {
        if case .sent = dispatch(.event(.init(event: event)), to: node, over: lane, payload) { true } else { false }
    }
}
