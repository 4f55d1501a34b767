import FluxSecurity
import NIOCore
import NIOPosix

/// Finds out whether an address leads to a certain node's media port, by the check that a browser would send.
public enum MediaProbe {
    static let username = "probe"

    /// Waits two seconds at most for the connection, and two for the answer.
    public static func reaches(_ address: SocketAddress, overTCP: Bool, password: String, on loop: any EventLoop) async
        -> Bool
    {
        let connecting =
            overTCP
            ? ClientBootstrap(group: loop).connectTimeout(.seconds(2)).connect(to: address)
            : DatagramBootstrap(group: loop).connect(to: address)
        guard let channel = try? await connecting.get() else { return false }
        let request = STUNMessage.request(transaction: SecureRandom.bytes(12), username: username, password: password)
        let answered = loop.makePromise(of: Bool.self)
        loop.execute {
            if overTCP { try? channel.pipeline.syncOperations.addHandler(ByteToMessageHandler(StreamFraming())) }
            try? channel.pipeline.syncOperations.addHandler(
                Listener(overTCP: overTCP, password: password, answered: answered))
        }
        let asking = loop.scheduleRepeatedTask(initialDelay: .zero, delay: .milliseconds(500)) { _ in
            channel.writeAndFlush(overTCP ? StreamFraming.frame(request) : request, promise: nil)
        }
        let deadline = loop.scheduleTask(in: .seconds(2)) { answered.succeed(false) }
        let result = try? await answered.futureResult.get()
        asking.cancel()
        deadline.cancel()
        try? await channel.close()
        return result == true
    }

    private final class Listener: ChannelInboundHandler {
        typealias InboundIn = AddressedEnvelope<ByteBuffer>

        private let overTCP: Bool
        private let password: String
        private let answered: EventLoopPromise<Bool>

        init(overTCP: Bool, password: String, answered: EventLoopPromise<Bool>) {
            (self.overTCP, self.password, self.answered) = (overTCP, password, answered)
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            let datagram = overTCP ? StreamHandler.unwrapInboundIn(data) : Self.unwrapInboundIn(data).data
            if let answer = STUNMessage(datagram), !answer.isRequest, answer.isSigned(with: password) {
                answered.succeed(true)
            }
        }
    }
}
