import NIOConcurrencyHelpers
import NIOCore
import NIOHTTP1

/// One HTTP/2 stream as a NIO channel, so that the handlers of HTTP/1.1 connections serve it unchanged.
///
/// A request carries HTTP parts, a tunnel carries bytes. The client gets more window only when the pipeline reads. A write's promise
/// succeeds when its bytes have left for the connection.
///
/// `@unchecked Sendable`: NIO calls a channel's core on its loop only. Other threads read the constants, `flags` (locked) and the
/// pipeline, which is set once in `init`.
final class HTTP2Stream: Channel, ChannelCore, @unchecked Sendable {
    let eventLoop: any EventLoop
    let allocator: ByteBufferAllocator
    let parent: (any Channel)?

    private let id: HTTP2Session.StreamID
    private let connection: HTTP2Handler
    private let isTunnel: Bool
    private let closed: EventLoopPromise<Void>
    private let flags = NIOLockedValueBox((isActive: true, isWritable: true))
    private(set) lazy var pipeline = ChannelPipeline(channel: self)

    /// At most the stream's window.
    private var unread: ByteBuffer?
    private var isEndUnread = false
    /// The pipeline has a head, and has not heard yet that reading is complete.
    private var hasNewHead = false
    private var wantsRead = true
    private var unfinishedWrites: [EventLoopPromise<Void>] = []

    init(_ id: HTTP2Session.StreamID, of connection: HTTP2Handler, on parent: any Channel, isTunnel: Bool) {
        self.id = id
        self.connection = connection
        self.parent = parent
        self.isTunnel = isTunnel
        eventLoop = parent.eventLoop
        allocator = parent.allocator
        closed = eventLoop.makePromise()
        _ = pipeline
    }

    private var session: HTTP2Session { connection.session }

    // MARK: From the connection

    /// `deliver` has to follow. If the rest of the request is here by then, nobody sets a timer for it.
    func receive(_ head: HTTPRequestHead) {
        hasNewHead = true
        pipeline.fireChannelRead(HTTPServerRequestPart.head(head))
    }

    func receive(_ bytes: ByteBuffer) { unread.setOrWriteImmutableBuffer(bytes) }

    func receiveEnd() { isEndUnread = true }

    /// Passes on the input that waits, if the pipeline has asked for it.
    func deliver() {
        guard wantsRead, hasNewHead || unread != nil || isEndUnread, isActive else { return }
        (wantsRead, hasNewHead) = (false, false)
        if let bytes = unread.take() {
            session.consumed(bytes.readableBytes, of: id)
            if isTunnel {
                pipeline.fireChannelRead(bytes)
            } else {
                pipeline.fireChannelRead(HTTPServerRequestPart.body(bytes))
            }
        }
        if isEndUnread, unread == nil {
            isEndUnread = false
            if isTunnel {
                pipeline.fireUserInboundEventTriggered(ChannelEvent.inputClosed)
            } else {
                pipeline.fireChannelRead(HTTPServerRequestPart.end(nil))
            }
        }
        pipeline.fireChannelReadComplete()
        pipeline.read()
    }

    /// Tells the writers whether their output has left.
    func reportWrites() {
        guard isActive else { return }
        if session.isDrained(id) { for write in exchange(&unfinishedWrites, with: []) { write.succeed() } }
        // A writer may have written again just now.
        let isDrained = session.isDrained(id)
        guard isDrained != isWritable, isActive else { return }
        flags.withLockedValue { $0.isWritable = isDrained }
        pipeline.fireChannelWritabilityChanged()
    }

    /// The stream is over, whoever ended it.
    func end() {
        guard isActive else { return }
        flags.withLockedValue { $0.isActive = false }
        connection.forget(id)
        unread = nil
        for write in exchange(&unfinishedWrites, with: []) { write.fail(ChannelError.ioOnClosedChannel) }
        pipeline.fireChannelInactive()
        // Later, because a handler may be running.
        eventLoop.execute {
            self.removeHandlers(pipeline: self.pipeline)
            self.closed.succeed()
        }
    }

    // MARK: From the pipeline

    func read0() {
        wantsRead = true
        if unread != nil || isEndUnread { connection.attend(to: id) }
    }

    func write0(_ data: NIOAny, promise: EventLoopPromise<Void>?) {
        guard isActive else {
            promise?.fail(ChannelError.ioOnClosedChannel)
            return
        }
        switch isTunnel ? .body(.byteBuffer(unwrapData(data))) : unwrapData(data, as: HTTPServerResponsePart.self) {
        case .head(let head): session.respond(to: id, status: head.status.code, fields: head.http2Fields)
        case .body(.byteBuffer(let bytes)): session.write(bytes, to: id)
        case .body(.fileRegion): session.cancel(id)
        case .end: session.finish(id)
        }
        if let promise { unfinishedWrites.append(promise) }
    }

    func flush0() { connection.attend(to: id) }

    func close0(error: any Error, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        if isActive {
            if isTunnel, session.isDrained(id) { session.finish(id) } else { session.cancel(id) }
            end()
            connection.attend(to: id)
        }
        promise?.succeed()
    }
}

/// The rest of NIO's contract. A stream has its connection's addresses and no options of its own.
extension HTTP2Stream: NIOSynchronousChannelOptions {
    var closeFuture: EventLoopFuture<Void> { closed.futureResult }
    var isActive: Bool { flags.withLockedValue { $0.isActive } }
    var isWritable: Bool { flags.withLockedValue { $0.isWritable } }
    var localAddress: SocketAddress? { parent?.localAddress }
    var remoteAddress: SocketAddress? { parent?.remoteAddress }
    // swift-format-ignore: NoLeadingUnderscores
    var _channelCore: any ChannelCore { self }
    var syncOptions: (any NIOSynchronousChannelOptions)? { self }

    func getOption<Option: ChannelOption>(_ option: Option) throws -> Option.Value {
        guard option is ChannelOptions.Types.BufferedWritableBytesOption,
            let count = session.unsent(of: id) as? Option.Value
        else { throw ChannelError.operationUnsupported }
        return count
    }

    func setOption<Option: ChannelOption>(_ option: Option, value: Option.Value) throws {
        throw ChannelError.operationUnsupported
    }

    func getOption<Option: ChannelOption>(_ option: Option) -> EventLoopFuture<Option.Value> {
        eventLoop.makeFailedFuture(ChannelError.operationUnsupported)
    }

    func setOption<Option: ChannelOption>(_ option: Option, value: Option.Value) -> EventLoopFuture<Void> {
        eventLoop.makeFailedFuture(ChannelError.operationUnsupported)
    }

    func localAddress0() throws -> SocketAddress {
        guard let localAddress else { throw ChannelError.ioOnClosedChannel }
        return localAddress
    }

    func remoteAddress0() throws -> SocketAddress {
        guard let remoteAddress else { throw ChannelError.ioOnClosedChannel }
        return remoteAddress
    }

    func register0(promise: EventLoopPromise<Void>?) { promise?.succeed() }
    func bind0(to: SocketAddress, promise: EventLoopPromise<Void>?) { promise?.fail(ChannelError.operationUnsupported) }
    func connect0(to: SocketAddress, promise: EventLoopPromise<Void>?) {
        promise?.fail(ChannelError.operationUnsupported)
    }
    func triggerUserOutboundEvent0(_ event: Any, promise: EventLoopPromise<Void>?) {
        promise?.fail(ChannelError.operationUnsupported)
    }
    func channelRead0(_ data: NIOAny) {}
    func errorCaught0(error: any Error) {}
}
