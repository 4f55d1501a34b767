import FluxFiles
import FluxSecurity
import Foundation
import HTTPTypes
import HummingbirdCore
import NIOCore
import NIOHTTPTypes
import NIOPosix

/// Writes a large body to its connection. Without TLS, it can let the kernel send a file.
///
/// `sendfile` runs on the thread pool, because it may wait for the disk. Whenever the socket is full, a small piece goes through the
/// channel instead. The channel then waits for room, and keeps its deadline for a peer that reads nothing.
struct ConnectionBodyWriter: ResponseBodyWriter {
    /// A smaller body is as cheap through memory.
    static let smallestBody = 256 << 10
    /// The most that one call sends before other work gets its thread.
    private static let turnBytes = 32 << 20
    private static let pieceBytes = 4 << 10

    var base: any ResponseBodyWriter
    let channel: any Channel

    mutating func write(_ buffer: ByteBuffer) async throws { try await base.write(buffer) }

    consuming func finish(_ trailingHeaders: HTTPFields?) async throws { try await base.finish(trailingHeaders) }

    /// Sends a file as the whole body, whose length the head has announced.
    /// - Returns: false if the connection cannot. Nothing was sent then.
    func send(_ file: FileSlice) async throws -> Bool {
        let channel = channel
        return try await withTaskCancellationHandler {
            try await channel.eventLoop.flatSubmit { Self.send(file, on: channel) }.get()
        } onCancel: {
            channel.close(promise: nil)
        }
    }

    /// It stays on the loop between its turns, because each return to the task would wake two more threads.
    private static func send(_ file: FileSlice, on channel: any Channel) -> EventLoopFuture<Bool> {
        let loop = channel.eventLoop
        guard channel.plainSocket != nil else { return loop.makeSucceededFuture(false) }
        return channel.getOption(.writeBufferWaterMark).flatMap { waterMark in
            let sent = loop.makePromise(of: Void.self)
            // Only an unwritable channel has that deadline, so it has to stay unwritable until its last byte is out.
            let headSent = channel.setOption(.writeBufferWaterMark, value: .init(low: 1, high: 1)).flatMap {
                channel.writeAndFlush(HTTPResponsePart.body(ByteBuffer()))
            }
            proceed(with: headSent.map { file }, on: channel, completing: sent)
            return sent.futureResult.map {
                // The peer may have its last byte, and be gone.
                channel.setOption(.writeBufferWaterMark, value: waterMark).whenFailure { _ in }
                return true
            }
        }
    }

    private static func proceed(
        with rest: EventLoopFuture<FileSlice>, on channel: any Channel, completing sent: EventLoopPromise<Void>
    ) {
        rest.whenComplete { result in
            guard case .success(let rest) = result, !rest.range.isEmpty else {
                return sent.completeWith(result.map { _ in })
            }
            proceed(with: turn(of: rest, on: channel), on: channel, completing: sent)
        }
    }

    /// Sends what the socket takes, and one more piece. The future has the rest, when the channel holds nothing any more.
    private static func turn(of file: FileSlice, on channel: any Channel) -> EventLoopFuture<FileSlice> {
        let loop = channel.eventLoop
        // A duplicate, because the loop may close the channel meanwhile, and its number may then be another connection's.
        let socket = channel.plainSocket.map { fcntl($0, F_DUPFD_CLOEXEC, 0) } ?? -1
        return NIOThreadPool.singleton.runIfActive(eventLoop: loop) { () -> (ByteBuffer, FileSlice) in
            var rest = file
            if socket >= 0 { rest.send(to: socket, atMost: turnBytes) }
            return (try rest.read(atMost: pieceBytes), rest)
        }.always { _ in
            if socket >= 0 { close(socket) }
        }.flatMap { piece, rest in
            guard piece.readableBytes > 0 else { return loop.makeSucceededFuture(rest) }
            return channel.writeAndFlush(HTTPResponsePart.body(piece)).map { rest }
        }
    }
}

extension NIOCore.Channel {
    /// Nil if it is closed, encrypted, or no socket. Only for the channel's loop.
    fileprivate var plainSocket: NIOBSDSocket.Handle? {
        guard isActive, (try? pipeline.syncOperations.context(handlerType: TLSHandler.self)) == nil else { return nil }
        return try? pipeline.syncOperations.withUnsafeTransportIfAvailable(of: NIOBSDSocket.Handle.self) { $0 }
    }
}
