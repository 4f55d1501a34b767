import NIOConcurrencyHelpers
import NIOCore

/// The port's sockets by their numbers, which are never used twice. Every thread sends through them.
final class MediaSockets: Sendable {
    enum Socket {
        case udp(DatagramSocket)
        case tcp(any Channel)
    }

    private let state = NIOLockedValueBox<(sockets: [Int: Socket], last: Int)>(([:], 0))

    func add(_ socket: Socket) -> Int {
        state.withLockedValue {
            $0.last += 1
            $0.sockets[$0.last] = socket
            return $0.last
        }
    }

    func remove(_ number: Int) { _ = state.withLockedValue { $0.sockets.removeValue(forKey: number) } }

    func send(_ datagram: ByteBuffer, on path: Path) -> Bool {
        switch state.withLockedValue({ $0.sockets[path.socket] }) {
        case .udp(let socket)?: return socket.send(datagram, to: path.remote)
        // A connection that is behind loses packets, as UDP would.
        case .tcp(let stream)? where stream.isWritable:
            stream.writeAndFlush(StreamFraming.frame(datagram), promise: nil)
            return true
        default: return false
        }
    }
}

/// Runs one switchboard on its event loop, with a clock and the port's sockets. Safe from every thread.
final class MediaWorker: Sendable {
    private struct Queue {
        var datagrams: [(datagram: ByteBuffer, path: Path, arrival: Microseconds?)] = []
        /// Only video needs arrival times, and they cannot be had later.
        var needsArrivals = false
    }

    let loop: any EventLoop
    private let switchboard: NIOLoopBound<Switchboard>
    private let isTicking: NIOLoopBoundBox<Bool>
    private let sockets: MediaSockets
    private let start = NIODeadline.now()
    private let waiting = NIOLockedValueBox(Queue())

    /// Must be called on the loop.
    init(_ switchboard: Switchboard, sockets: MediaSockets, loop: any EventLoop) {
        (self.loop, self.sockets) = (loop, sockets)
        self.switchboard = NIOLoopBound(switchboard, eventLoop: loop)
        isTicking = NIOLoopBoundBox(false, eventLoop: loop)
    }

    private var now: Microseconds { Int((NIODeadline.now() - start).nanoseconds / 1_000) }

    /// Runs an event later, in the order of the calls.
    func execute(_ event: @escaping @Sendable (Switchboard) -> Void) { loop.execute { self.perform(event) } }

    /// Takes a datagram that the port has read. False if too many wait already.
    func deliver(_ datagram: ByteBuffer, on path: Path, age: () -> Microseconds) -> Bool {
        guard !loop.inEventLoop else {
            take(datagram, on: path) { now - age() }
            return true
        }
        let before = waiting.withLockedValue { waiting in
            let count = waiting.datagrams.count
            if count < MediaLimits.waitingDatagrams {
                waiting.datagrams.append((datagram, path, waiting.needsArrivals ? now - age() : nil))
            }
            return count
        }
        if before == 0 { loop.execute { self.takeWaiting() } }
        return before < MediaLimits.waitingDatagrams
    }

    private func takeWaiting() {
        let datagrams = waiting.withLockedValue { exchange(&$0.datagrams, with: []) }
        for (datagram, path, arrival) in datagrams { take(datagram, on: path) { arrival ?? now } }
    }

    private func take(_ datagram: ByteBuffer, on path: Path, arrival: () -> Microseconds) {
        let turn = switchboard.value.turn
        var hasResults = false
        perform {
            if !$0.take(datagram, on: path, arrival: arrival) { turn.metrics.unproven.increment() }
            hasResults = !turn.packets.isEmpty
        }
        turn.metrics.receivedBytes.increment(by: datagram.readableBytes)
        if hasResults { turn.metrics.forwarding.recordMicroseconds(now - turn.now) }
    }

    /// Runs one event, and then sends its results.
    private func perform(_ event: (Switchboard) -> Void) {
        let switchboard = switchboard.value
        let turn = switchboard.turn
        turn.now = now
        event(switchboard)
        // The results are taken out first, because a write to TCP may read, and so come back here.
        let (packets, signals, reports) = (turn.packets, turn.signals, turn.reports)
        (turn.packets, turn.signals, turn.reports) = ([], [], [])
        for (send, signal) in signals { send(signal) }
        for (send, event) in reports { send(event) }
        var bytes = 0
        for (path, datagram) in packets {
            if sockets.send(datagram, on: path) {
                bytes += datagram.readableBytes
            } else {
                turn.metrics.unsent.increment()
            }
        }
        turn.metrics.sentBytes.increment(by: bytes)
        if !switchboard.isEmpty, !isTicking.value { scheduleTick() }
    }

    private func scheduleTick() {
        isTicking.value = true
        loop.scheduleTask(in: .microseconds(Int64(Switchboard.tickInterval))) {
            self.isTicking.value = false
            self.perform { $0.tick() }
            self.waiting.withLockedValue { $0.needsArrivals = self.switchboard.value.hasVideo }
        }
    }
}
