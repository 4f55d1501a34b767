import NIOCore

/// Connects the switchboard to sockets and a clock. It lives on the media loop.
final class MediaPort {
    /// TCP connections that have shown no password, oldest first.
    var strangers: [any Channel] = []
    /// Their keys continue the numbers of the UDP sockets.
    private var streams: [Int: any Channel] = [:]
    private let switchboard: Switchboard
    private let sockets: [DatagramSocket]
    private let loop: any EventLoop
    private let start = NIODeadline.now()
    private var nextStream: Int
    private var isTicking = false

    init(_ switchboard: Switchboard, sockets: [DatagramSocket], loop: any EventLoop) {
        (self.switchboard, self.sockets, self.loop, nextStream) = (switchboard, sockets, loop, sockets.count)
    }

    private var now: Microseconds { Int((NIODeadline.now() - start).nanoseconds / 1_000) }

    /// Runs one event, and then sends its results.
    func perform(_ event: (Switchboard) -> Void) {
        let turn = switchboard.turn
        turn.now = now
        event(switchboard)
        // The results are taken out first, because a write to TCP may read, and so come back here.
        let (packets, signals) = (turn.packets, turn.signals)
        (turn.packets, turn.signals) = ([], [])
        for (send, signal) in signals { send(signal) }
        var bytes = 0
        for (path, datagram) in packets {
            if send(datagram, on: path) { bytes += datagram.readableBytes } else { turn.metrics.unsent.increment() }
        }
        turn.metrics.sentBytes.increment(by: bytes)
        if !isTicking, !switchboard.isEmpty { scheduleTick() }
    }

    func take(_ datagram: ByteBuffer, on path: Path) {
        let turn = switchboard.turn
        var hasResults = false
        perform {
            if !$0.take(datagram, on: path) { turn.metrics.unproven.increment() }
            hasResults = !turn.packets.isEmpty
        }
        turn.metrics.receivedBytes.increment(by: datagram.readableBytes)
        if hasResults { turn.metrics.forwarding.recordMicroseconds(now - turn.now) }
    }

    func open(_ stream: any Channel, from remote: SocketAddress) -> Path {
        nextStream += 1
        streams[nextStream] = stream
        strangers.append(stream)
        let path = Path(socket: nextStream, remote: remote)
        if strangers.count > MediaLimits.strangers {
            let oldest = strangers.removeFirst()
            oldest.close(promise: nil)
        }
        return path
    }

    func knows(_ path: Path) -> Bool { switchboard.knows(path) }

    func close(_ path: Path) {
        let stream = streams.removeValue(forKey: path.socket)
        strangers.removeAll { $0 === stream }
        switchboard.forget(path)
    }

    private func send(_ datagram: ByteBuffer, on path: Path) -> Bool {
        if path.socket < sockets.count { return sockets[path.socket].send(datagram, to: path.remote) }
        // A connection that is behind loses packets, as UDP would.
        guard let stream = streams[path.socket], stream.isWritable else { return false }
        stream.writeAndFlush(StreamFraming.frame(datagram), promise: nil)
        return true
    }

    private func scheduleTick() {
        isTicking = true
        loop.assumeIsolated().scheduleTask(in: .microseconds(Int64(Switchboard.tickInterval))) {
            self.isTicking = false
            self.perform { $0.tick() }
        }
    }
}
