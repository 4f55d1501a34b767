import FluxSecurity
import NIOCore
import NIOPosix

/// The port's UDP socket and TCP listener on each of the machine's addresses. Calls must not overlap.
actor MediaListeners {
    private struct Listener {
        var address: SocketAddress
        var socket: Int
        var channels: [any Channel]
    }

    private let port: NIOLoopBound<MediaPort>
    private let sockets: MediaSockets
    private let servesOnlyThisMachine: Bool
    private var listeners: [Listener] = []
    /// It stays when the addresses change, because routers and firewalls know it.
    private(set) var portNumber: Int?

    init(port: NIOLoopBound<MediaPort>, sockets: MediaSockets, servesOnlyThisMachine: Bool) {
        (self.port, self.sockets, self.servesOnlyThisMachine) = (port, sockets, servesOnlyThisMachine)
    }

    var addresses: [SocketAddress] { listeners.map(\.address) }

    /// Closes the listeners on other addresses, and opens those that are missing.
    /// - Throws: the first failure, after all have been tried.
    func listen(on wanted: [SocketAddress]) async throws {
        let hosts = wanted.map(ClientAddress.init)
        let gone = listeners.filter { !hosts.contains(ClientAddress($0.address)) }
        listeners.removeAll { !hosts.contains(ClientAddress($0.address)) }
        for listener in gone { await close(listener) }
        if servesOnlyThisMachine {
            try await port.eventLoop.submit { [port] in port.value.allowedSenders = hosts }.get()
        }
        var failure: (any Error)?
        for address in wanted where !addresses.contains(where: { ClientAddress($0) == ClientAddress(address) }) {
            do { listeners.append(try await open(address)) } catch { failure = failure ?? error }
        }
        if let failure { throw failure }
    }

    private func open(_ wanted: SocketAddress) async throws -> Listener {
        var address = wanted
        address.port = portNumber ?? address.port
        let socket = try DatagramSocket(boundTo: address)
        var listener = Listener(address: address, socket: sockets.add(.udp(socket)), channels: [])
        do {
            listener.channels.append(try await read(socket, number: listener.socket))
            listener.address = listener.channels[0].localAddress ?? address
            listener.channels.append(try await accept(at: listener.address))
        } catch {
            await close(listener)
            throw error
        }
        portNumber = listener.address.port
        return listener
    }

    private func close(_ listener: Listener) async {
        sockets.remove(listener.socket)
        for channel in listener.channels { try? await channel.close() }
    }

    private nonisolated func read(_ socket: DatagramSocket, number: Int) async throws -> any Channel {
        // The buffers take a key frame for a full room. The system grants no more than `net.core.rmem_max` and `wmem_max`.
        try await DatagramBootstrap(group: port.eventLoop)
            .channelOption(.socketOption(.so_rcvbuf), value: 4 << 20)
            .channelOption(.socketOption(.so_sndbuf), value: 4 << 20)
            .channelOption(.maxMessagesPerRead, value: 32)
            .channelInitializer { [port] channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(
                        DatagramHandler(port: port.value, socket: socket, number: number))
                }
            }
            .withBoundSocket(socket.duplicate()).get()
    }

    private nonisolated func accept(at address: SocketAddress) async throws -> any Channel {
        try await ServerBootstrap(group: port.eventLoop)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            // A larger buffer would hold seconds of sound on a slow line.
            .childChannelOption(.socketOption(.so_sndbuf), value: 64 << 10)
            .childChannelInitializer { [port] channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandlers(
                        ByteToMessageHandler(StreamFraming()), StreamHandler(port: port.value))
                }
            }
            .bind(to: address).get()
    }
}
