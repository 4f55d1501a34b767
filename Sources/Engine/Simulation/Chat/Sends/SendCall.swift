import FluxCluster
import FluxCore
import FluxRealtime

/// A client's send on its way to the owner of its channel: what `OutstandingCall` is in production.
final class SendCall {
    /// Its place among the sends of its node.
    let order: UInt64
    let nonce: NonceTable.Key
    let channel: ChannelID
    let place: ChatPlace
    /// When it is given up.
    let deadline: Duration
    let failed: () -> Void
    let completion: (ChannelOwner.Answer) -> Void
    /// The node that was asked last; nil while it waits.
    var sentTo: NodeID?
    /// How many times it was sent on its way.
    var attempts = 0
    var isStalled = false
    /// The tick up to which it may wait; set when it first does.
    var stallEnd: Int64?

    init(
        order: UInt64, nonce: NonceTable.Key, channel: ChannelID, place: ChatPlace, deadline: Duration,
        failed: @escaping () -> Void, completion: @escaping (ChannelOwner.Answer) -> Void
    ) {
        self.order = order
        self.nonce = nonce
        self.channel = channel
        self.place = place
        self.deadline = deadline
        self.failed = failed
        self.completion = completion
    }

    var address: ActorAddress { ActorAddress(kind: Self.kind, key: channel.rawValue, slot: place.slot) }

    private static let kind = ActorKind(rawValue: 1)
}
