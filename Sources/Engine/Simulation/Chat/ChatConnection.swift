import FluxRealtime

/// One of a client's connections, as its session sees it. Nothing arrives over one that the client has left.
final class ChatConnection: SessionTransport {
    /// Lives as long as the world.
    unowned(unsafe) let client: ChatClient
    let number: Int
    /// The sequence number of its own RESUMED. Those of earlier connections are replayed like any event.
    var resumedAt: UInt64?

    init(_ client: ChatClient, number: Int) { (self.client, self.number) = (client, number) }

    func deliver(_ event: StreamEvent, sequence: UInt64) {
        guard sequence == resumedAt else { return client.hear(number, event, sequence: sequence) }
        client.hear(number) { $0.resumed(sequence: sequence) }
    }

    func whenTaken(_ work: @escaping () -> Void) {}
    func acknowledge(_ body: [UInt8]) {}
    var canIdentify: Bool { client.watch != nil }
    func reconnect() { client.hear(number) { $0.toldToReconnect(after: $0.world.milliseconds(0.2...3)) } }
    func close(_ code: GatewayCloseCode) { client.hear(number) { $0.connectionLost() } }
}
