import FluxCore
import NIOCore
import NIOPosix

/// A node's media engine: one port, and one event loop that forwards sound and video without decoding them.
public final class MediaServer: MediaHost {
    /// The addresses that clients are told.
    public let addresses: [SocketAddress]
    private let port: NIOLoopBound<MediaPort>
    private let channels: [any NIOCore.Channel]

    /// Opens the port.
    /// - Parameter loop: should do nothing else, because a long turn of other work would be heard.
    /// - Throws: `IOError` if an address cannot be listened on.
    public init(_ configuration: MediaConfiguration, on loop: any EventLoop) async throws {
        var sockets: [DatagramSocket] = []
        var channels: [any NIOCore.Channel] = []
        do {
            var bound: [SocketAddress] = []
            for var address in configuration.listen {
                address.port = bound.first?.port ?? address.port
                let socket = try DatagramSocket(boundTo: address)
                let channel = try await Self.read(socket, on: loop)
                sockets.append(socket)
                channels.append(channel)
                bound.append(channel.localAddress ?? address)
            }
            var told = configuration.publicAddresses.isEmpty ? bound : configuration.publicAddresses
            for index in told.indices where told[index].port == 0 { told[index].port = bound.first?.port }
            let port = try await loop.submit { [sockets, channels, told] in
                let switchboard = try Switchboard(configuration, addresses: told, turn: MediaTurn(start: .now()))
                let port = MediaPort(switchboard, sockets: sockets, loop: loop)
                for (index, channel) in channels.enumerated() {
                    try channel.pipeline.syncOperations.addHandler(DatagramHandler(port: port, socket: index))
                }
                return NIOLoopBound(port, eventLoop: loop)
            }.get()
            for address in bound { channels.append(try await Self.accept(at: address, for: port)) }
            (addresses, self.port, self.channels) = (told, port, channels)
        } catch {
            for channel in channels { try? await channel.close() }
            throw error
        }
    }

    /// False for an address that the system lists but does not serve yet, as IPv6 on a link that is down.
    public static func canListen(on address: SocketAddress) -> Bool { (try? DatagramSocket(boundTo: address)) != nil }

    /// Stops receiving.
    public func stop() async {
        for channel in channels { try? await channel.close() }
    }

    public func admit(
        _ seat: MediaSeat, grant: MediaGrant, resuming: Bool, signal: @escaping @Sendable (MediaSignal) -> Void
    ) {
        perform {
            resuming ? $0.resume(seat, grant: grant, signal: signal) : $0.admit(seat, grant: grant, signal: signal)
        }
    }

    public func receive(op: Int, _ body: JSON, from seat: MediaSeat) {
        // A large offer is read here, so that no packet waits for it.
        let request = Result { () throws(MediaRefusal) in try MediaRequest(op: op, body) }
        perform { switchboard in
            guard let participant = switchboard[seat] else { return }
            do throws(MediaRefusal) {
                if let request = try request.get() { try switchboard.perform(request, for: participant) }
            } catch {
                switchboard.refuse(participant, error)
            }
        }
    }

    public func change(_ seat: MediaSeat, to grant: MediaGrant) { perform { $0[seat]?.grant = grant } }

    public func remove(_ seat: MediaSeat) { perform { $0[seat].map($0.remove) } }

    private func perform(_ event: @escaping @Sendable (Switchboard) -> Void) {
        port.eventLoop.execute { [port] in port.value.perform(event) }
    }

    private static func read(_ socket: DatagramSocket, on loop: any EventLoop) async throws -> any NIOCore.Channel {
        // The buffers take a key frame for a full room. The system grants no more than `net.core.rmem_max` and `wmem_max`.
        try await DatagramBootstrap(group: loop)
            .channelOption(.socketOption(.so_rcvbuf), value: 4 << 20)
            .channelOption(.socketOption(.so_sndbuf), value: 4 << 20)
            .channelOption(.maxMessagesPerRead, value: 32)
            .withBoundSocket(socket.duplicate()).get()
    }

    private static func accept(at address: SocketAddress, for port: NIOLoopBound<MediaPort>) async throws -> any NIOCore
        .Channel
    {
        try await ServerBootstrap(group: port.eventLoop)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            // A larger buffer would hold seconds of sound on a slow line.
            .childChannelOption(.socketOption(.so_sndbuf), value: 64 << 10)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandlers(
                        ByteToMessageHandler(StreamFraming()), StreamHandler(port: port.value))
                }
            }
            .bind(to: address).get()
    }
}
