import FluxCore
import NIOConcurrencyHelpers
import NIOCore

/// A node's media engine: one port, and event loops that forward sound and video without decoding them. Each room lives on one loop.
public final class MediaServer: MediaHost {
    private let shards: Shards
    private let workers: [MediaWorker]
    private let listeners: MediaListeners
    private let placement: NIOLockedValueBox<RoomPlacement>

    /// Opens the port.
    /// - Parameter loops: 1 to 256. They should do nothing else, because a long turn of other work would be heard.
    /// - Throws: `IOError` if an address cannot be listened on.
    public init(_ configuration: MediaConfiguration, on loops: [any EventLoop]) async throws {
        let (shards, sockets) = (Shards(count: loops.count), MediaSockets())
        var workers: [MediaWorker] = []
        for (index, loop) in loops.enumerated() {
            let worker = loop.submit {
                let turn = MediaTurn(start: .now())
                return MediaWorker(
                    try Switchboard(configuration, shard: index, of: shards, turn: turn), sockets: sockets, loop: loop)
            }
            workers.append(try await worker.get())
        }
        let port = try await loops[0].submit { [workers] in
            NIOLoopBound(MediaPort(workers: workers, shards: shards, sockets: sockets), eventLoop: loops[0])
        }.get()
        (self.shards, self.workers) = (shards, workers)
        listeners = MediaListeners(
            port: port, sockets: sockets, servesOnlyThisMachine: configuration.servesOnlyThisMachine)
        placement = NIOLockedValueBox(RoomPlacement(shards: loops.count))
        do { try await move(to: configuration.listen, publicAddresses: configuration.publicAddresses) } catch {
            await stop()
            throw error
        }
    }

    /// The addresses that clients are told.
    public var addresses: [SocketAddress] { shards.addresses.withLockedValue { $0 } }

    /// How many offers since the last call were followed by no packet. A closed port or a wrong address causes that.
    public func takeUnreachedCount() -> Int { shards.unreached.withLockedValue { exchange(&$0, with: 0) } }

    package var hasUnreachedCalls: Bool { shards.unreached.withLockedValue { $0 > 0 } }

    /// False for an address that the system lists but does not serve yet, as IPv6 on a link that is down.
    public static func canListen(on address: SocketAddress) -> Bool { (try? DatagramSocket(boundTo: address)) != nil }

    /// Changes the addresses, and keeps the port's number. Calls on an address that stays go on. One call at a time.
    /// - Throws: `IOError` if an address cannot be listened on. The others are in use all the same.
    public func move(to listen: [SocketAddress], publicAddresses: [SocketAddress]) async throws {
        var failure: (any Error)?
        do { try await listeners.listen(on: listen) } catch { failure = error }
        var told = publicAddresses.isEmpty ? await listeners.addresses : publicAddresses
        for index in told.indices where told[index].port == 0 { told[index].port = await listeners.portNumber }
        shards.addresses.withLockedValue { $0 = told }
        if let failure { throw failure }
    }

    /// Stops receiving.
    public func stop() async { try? await listeners.listen(on: []) }

    public func admit(
        _ seat: MediaSeat, grant: MediaGrant, resuming: Bool, signal: @escaping @Sendable (MediaSignal) -> Void
    ) {
        workers[placement.withLockedValue { $0.add(seat) }].execute {
            resuming ? $0.resume(seat, grant: grant, signal: signal) : $0.admit(seat, grant: grant, signal: signal)
        }
    }

    public func receive(op: Int, _ body: JSON, from seat: MediaSeat) {
        // A large offer is read here, so that no packet waits for it.
        let request = Result { () throws(MediaRefusal) in try MediaRequest(op: op, body) }
        worker(of: seat)?.execute { switchboard in
            guard let participant = switchboard[seat] else { return }
            do throws(MediaRefusal) {
                if let request = try request.get() { try switchboard.perform(request, for: participant) }
            } catch {
                switchboard.refuse(participant, error)
            }
        }
    }

    public func change(_ seat: MediaSeat, to grant: MediaGrant) {
        worker(of: seat)?.execute { $0.change(seat, to: grant) }
    }

    public func takeActivity(of seat: MediaSeat, answer: @escaping @Sendable (Bool) -> Void) {
        guard let worker = worker(of: seat) else { return answer(false) }
        worker.execute { answer($0.takeActivity(of: seat)) }
    }

    public func remove(_ seat: MediaSeat) {
        guard let shard = placement.withLockedValue({ $0.remove(seat) }) else { return }
        workers[shard].execute {
            $0.detachEncoder(from: seat)
            $0[seat].map($0.remove)
        }
    }

    public func attachEncoder(to seat: MediaSeat, offer: String, report: @escaping @Sendable (EncoderEvent) -> Void) {
        guard let worker = worker(of: seat) else { return report(.refused(.noSeat)) }
        let offer = Result { () throws(EncoderProblem) in try EncoderOffer(offer) }
        worker.execute { $0.attachEncoder(to: seat, offer: offer, report: report) }
    }

    public func detachEncoder(from seat: MediaSeat) { worker(of: seat)?.execute { $0.detachEncoder(from: seat) } }

    private func worker(of seat: MediaSeat) -> MediaWorker? {
        placement.withLockedValue { $0[seat.room] }.map { workers[$0] }
    }
}
