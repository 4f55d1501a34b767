import FluxSecurity
import NIOCore

/// Hands what the sockets read to the workers. It lives on the first worker's loop, so a node with one room needs no second thread.
final class MediaPort {
    /// TCP connections that have shown no password, oldest first.
    var strangers: [any Channel] = []
    /// If set, only these addresses and the loopback are heard.
    var allowedSenders: [ClientAddress]?
    private let workers: [MediaWorker]
    private let shards: Shards
    private let sockets: MediaSockets
    private let metrics = MediaMetrics()

    init(workers: [MediaWorker], shards: Shards, sockets: MediaSockets) {
        (self.workers, self.shards, self.sockets) = (workers, shards, sockets)
    }

    /// - Parameter age: how long ago the datagram reached the machine.
    /// - Returns: the worker that got the datagram.
    @discardableResult
    func take(_ datagram: ByteBuffer, on path: Path, age: () -> Microseconds) -> MediaWorker? {
        guard allows(path.remote) else {
            metrics.unproven.increment()
            return nil
        }
        let worker = workers[shards.shard(for: datagram, on: path)]
        if !worker.deliver(datagram, on: path, age: age) { metrics.unsent.increment() }
        return worker
    }

    func allows(_ remote: SocketAddress) -> Bool {
        guard let allowedSenders else { return true }
        let sender = ClientAddress(remote)
        return sender.isLoopback || allowedSenders.contains(sender)
    }

    func open(_ stream: any Channel, from remote: SocketAddress) -> Path {
        strangers.append(stream)
        let path = Path(socket: sockets.add(.tcp(stream)), remote: remote)
        if strangers.count > MediaLimits.strangers {
            let oldest = strangers.removeFirst()
            oldest.close(promise: nil)
        }
        return path
    }

    /// Whether a browser has shown its password on this path, and is still there.
    func knows(_ path: Path) -> Bool { shards.owner(of: path) != nil }

    /// - Parameter worker: the one that got the connection's first datagram.
    func close(_ stream: any Channel, path: Path, worker: MediaWorker?) {
        sockets.remove(path.socket)
        strangers.removeAll { $0 === stream }
        worker?.execute { $0.forget(path) }
    }
}
