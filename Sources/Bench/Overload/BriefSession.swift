import NIOCore

/// A session that is opened as the web client does, and closed at its READY. Confined to its loop.
final class BriefSession: GatewayConnection.Delegate {
    private let person: Person
    private var completion: ((Bool) -> Void)?
    private var connection: GatewayConnection?
    private var timeout: Scheduled<Void>?
    private var isGreeted = false

    private init(_ person: Person, _ completion: @escaping (Bool) -> Void) {
        (self.person, self.completion) = (person, completion)
    }

    /// - Parameter completion: told once whether READY came.
    static func open(as person: Person, on loop: LoadLoop, _ completion: @escaping (Bool) -> Void) {
        let (session, target) = (BriefSession(person, completion), loop.nextTarget())
        let connection = GatewayConnection(
            to: target, WireMode(offersDeflate: true), mask: UInt32(truncatingIfNeeded: loop.random.next()),
            delegate: session)
        session.connection = connection
        // The timer also keeps the session alive.
        session.timeout = loop.eventLoop.assumeIsolated().scheduleTask(
            in: .seconds(Int64(loop.settings.openingSeconds))
        ) {
            session.end(isReady: false)
        }
        let bound = NIOLoopBound(connection, eventLoop: loop.eventLoop)
        loop.settings.dialler.connect(to: target, on: loop.eventLoop) {
            try $0.pipeline.syncOperations.addHandler(bound.value)
        }
        .assumeIsolated().whenFailure { _ in session.end(isReady: false) }
    }

    func connection(_ connection: GatewayConnection, received message: UnsafeRawBufferPointer) {
        guard !isGreeted else {
            return end(isReady: String(decoding: message.prefix(64), as: UTF8.self).contains("\"READY\""))
        }
        isGreeted = true
        connection.put(Array(person.identify(watching: "[]", isLazy: true).utf8))
        connection.flush()
    }

    func connection(_ connection: GatewayConnection, broke rule: String) { end(isReady: false) }

    func connectionEnded(_ connection: GatewayConnection, closeCode: Int?) { end(isReady: false) }

    private func end(isReady: Bool) {
        completion.take()?(isReady)
        timeout.take()?.cancel()
        connection.take()?.close(code: 1_000)
    }
}
