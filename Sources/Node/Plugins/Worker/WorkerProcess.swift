import CPluginWorker
import DequeModule
import Foundation
import NIOCore
import NIOPosix

/// One worker process and its socket. It is killed when it breaks the protocol, does not answer, or has nothing to do.
///
/// `@unchecked Sendable`: it is made and used on its event loop only.
final class WorkerProcess: ChannelInboundHandler, @unchecked Sendable {
    typealias InboundIn = ByteBuffer
    typealias Waiter = CheckedContinuation<Result<WorkerFrame, HandlerFailure>, Never>

    /// The worker itself limits processor time. This is for one that hangs, so it is long enough for any load.
    private static let answerTimeout = TimeAmount.seconds(60)
    /// Longer than any handler waits for a call.
    private static let idleTimeout = TimeAmount.minutes(5)

    let id: pid_t
    private var channel: EventLoopFuture<any Channel>?
    private var watchdog: RepeatedTask?
    private var received = ByteBuffer()
    /// One for each running handler at most, in the order in which the worker answers.
    private var waiters = Deque<Waiter>()
    private var lastProgress = NIODeadline.now()

    var hasEnded: Bool { channel == nil }

    /// Nil if the system starts no process.
    init?(files: [String: String], on loop: any EventLoop) {
        var socket: CInt = -1
        id = flux_plugin_worker_start(&socket)
        guard id > 0 else { return nil }
        let opened = ClientBootstrap(group: loop)
            .channelInitializer { $0.pipeline.addHandler(self) }
            .withConnectedSocket(socket)
        channel = opened
        watchdog = loop.scheduleRepeatedTask(initialDelay: .seconds(10), delay: .seconds(10)) { _ in
            self.checkProgress(at: .now())
        }
        opened.whenFailure { _ in self.end("the plugin's process cannot be reached") }
        guard !hasEnded else { return nil }
        for (name, source) in files.sorted(by: <) where name.hasSuffix(".lua") {
            send(WorkerFrame(FLUX_PLUGIN_FILE, name: name, body: Array(source.utf8)))
        }
    }

    /// Sends a frame that has no answer.
    func send(_ frame: WorkerFrame) {
        channel?.whenSuccess { $0.writeAndFlush(frame.encoded, promise: nil) }
    }

    func send(_ frame: WorkerFrame, answering waiter: Waiter) {
        guard !hasEnded else {
            return waiter.resume(returning: .failure(.interrupted("the plugin's process has ended")))
        }
        if waiters.isEmpty { lastProgress = .now() }
        waiters.append(waiter)
        send(frame)
    }

    func checkProgress(at now: NIODeadline) {
        guard now - lastProgress > (waiters.isEmpty ? Self.idleTimeout : Self.answerTimeout) else { return }
        end("the plugin's process does not answer")
    }

    /// Kills the process and interrupts its handlers. If it has crashed, the handler that it was running is at fault.
    func end(_ reason: String) {
        guard let channel = channel.take() else { return }
        watchdog.take()?.cancel()
        // Nobody else waits for this child, so the id is still its own.
        kill(id, SIGKILL)
        DispatchQueue.global().async { [id, waiters] in
            var status: CInt = 0
            while waitpid(id, &status, 0) < 0, errno == EINTR {}
            let hasCrashed = [SIGSEGV, SIGBUS, SIGILL, SIGTRAP, SIGABRT, SIGFPE].contains(status & 0x7F)
            let crash = HandlerFailure(kind: .error, message: "the plugin's process has crashed")
            for (index, waiter) in waiters.enumerated() {
                waiter.resume(returning: .failure(hasCrashed && index == 0 ? crash : .interrupted(reason)))
            }
        }
        waiters = []
        channel.whenSuccess { $0.close(promise: nil) }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        received.writeImmutableBuffer(Self.unwrapInboundIn(data))
        do {
            while let frame = try WorkerFrame.read(from: &received) {
                guard let waiter = waiters.popFirst() else { return end("the plugin's process broke the protocol") }
                lastProgress = .now()
                waiter.resume(returning: .success(frame))
            }
            received.discardReadBytes()
        } catch {
            end("the plugin's process broke the protocol")
        }
    }

    func channelInactive(context: ChannelHandlerContext) { end("the plugin's process has ended") }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { end("the plugin's process has ended") }
}

extension HandlerFailure {
    static func interrupted(_ message: String) -> Self { Self(kind: .interrupted, message: message) }
}
