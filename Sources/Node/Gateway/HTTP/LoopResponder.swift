import HTTPTypes
import HummingbirdCore
import NIOCore
import NIOHTTP1

/// Writes the response to a ``LoopRequest``, whole or streamed, to its connection. Confined to the connection's loop.
struct LoopResponder {
    let connection: HTTPConnectionHandler
    let context: ChannelHandlerContext

    /// - Returns: false if the request is the router's after all.
    func answer(_ held: HeldRequest) -> Bool {
        let responder = NIOLoopBound(self, eventLoop: context.eventLoop)
        return held.request.answer(body: held.body, on: context.eventLoop) { head, whole, streamed in
            responder.value.respond(head, whole, streamed)
        }
    }

    private func respond(_ head: HTTPResponseHead, _ whole: ByteBuffer?, _ streamed: ResponseBody?) {
        connection.send(context, .head(head))
        if let whole { connection.send(context, .body(.byteBuffer(whole))) }
        if let streamed { stream(streamed) } else { connection.endLoopResponse(context, isWhole: true) }
    }

    private func stream(_ body: ResponseBody) {
        let writer = BodyWriter(responder: NIOLoopBound(self, eventLoop: context.eventLoop))
        context.eventLoop.makeFutureWithTask { try await body.write(writer) }.assumeIsolated().whenComplete { result in
            connection.endLoopResponse(context, isWhole: (try? result.get()) != nil)
        }
    }

    /// Writes a piece of a streamed body. The future completes when there is room for the next.
    private func send(_ piece: ByteBuffer) -> EventLoopFuture<Void> {
        let loop = context.eventLoop
        let written = loop.makePromise(of: Void.self)
        connection.send(context, .body(.byteBuffer(piece)), promise: written)
        guard !connection.isFinished else { return written.futureResult }
        context.flush()
        // Only a connection that is not writable has a deadline for its peer.
        return context.channel.isWritable ? loop.makeSucceededVoidFuture() : written.futureResult
    }

    /// Takes a streamed body from its task to the connection's loop.
    private struct BodyWriter: ResponseBodyWriter, Sendable {
        let responder: NIOLoopBound<LoopResponder>

        func write(_ buffer: ByteBuffer) async throws {
            try await responder.eventLoop.flatSubmit { responder.value.send(buffer) }.get()
        }

        func finish(_ trailingHeaders: HTTPFields?) {}
    }
}
