import CNghttp2
import DequeModule
import NIOCore

/// The server's side of one HTTP/2 connection (RFC 9113), without I/O: bytes in, events and bytes out.
///
/// libnghttp2 does framing, HPACK, flow control and the checks of HTTP's grammar. Its callbacks only note events here, so nothing
/// enters the library while it runs.
final class HTTP2Session {
    typealias StreamID = Int32
    typealias Fields = [(name: String, value: String)]

    enum Event {
        /// A request begins. The fields include the pseudo-headers.
        case head(Fields)
        /// A request has more header fields than the limits allow.
        case oversizeHead
        case data(ByteBuffer)
        /// The client has sent all of its side.
        case end
        /// Everything written to the stream so far is in the output.
        case drained
        case closed
    }

    /// Streams that a client may have open.
    static let streamLimit = 100
    /// Bytes that a client may send on a stream ahead of its reader.
    static let window: UInt32 = 256 << 10
    /// Control frames that may wait for a client that does not read.
    private static let queueLimit = 1_000

    /// The first two settings of Chromium and Firefox: a header table of 64 KiB, and no push.
    private static let browserSettings: [UInt8] = [0, 1, 0, 1, 0, 0, 0, 2, 0, 0, 0, 0]
    /// A client's settings follow the preface and their frame's header.
    private static let settingsOffset = 24 + 9

    private struct Body {
        var parts: Deque<ByteBuffer> = []
        var byteCount = 0
        var isComplete = false
    }

    private var session: OpaquePointer?
    private var events: Deque<(stream: StreamID, event: Event)> = []
    private var bodies: [StreamID: Body] = [:]
    /// The head that is arriving. Heads never interleave (RFC 9113, 4.3).
    private var fields: Fields = []
    private var fieldBytes = 0
    private var hasSentSettings = false
    private let headLimit: (bytes: Int, fields: Int)

    /// - Returns: nil when there is no memory.
    init?(headBytes: Int, headFields: Int) {
        headLimit = (headBytes, headFields)
        var callbacks: OpaquePointer?
        var options: OpaquePointer?
        defer {
            nghttp2_session_callbacks_del(callbacks)
            nghttp2_option_del(options)
        }
        guard nghttp2_session_callbacks_new(&callbacks) == 0, nghttp2_option_new(&options) == 0 else { return nil }
        Self.connect(callbacks)
        nghttp2_option_set_no_auto_window_update(options, 1)
        nghttp2_option_set_no_closed_streams(options, 1)
        // Unretained is safe: the library calls back only from within this object's methods.
        guard nghttp2_session_server_new2(&session, callbacks, Unmanaged.passUnretained(self).toOpaque(), options) == 0
        else { return nil }
    }

    deinit { nghttp2_session_del(session) }

    // MARK: The connection

    private func sendSettings(offersWebSockets: Bool) {
        hasSentSettings = true
        let settings = [
            (NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, UInt32(Self.streamLimit)),
            (NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, Self.window),
            (NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE, UInt32(clamping: headLimit.bytes)),
            (NGHTTP2_SETTINGS_ENABLE_CONNECT_PROTOCOL, offersWebSockets ? 1 : 0),
        ].map { nghttp2_settings_entry(settings_id: Int32($0.0.rawValue), value: $0.1) }
        nghttp2_submit_settings(session, 0, settings, settings.count)
        nghttp2_session_set_local_window_size(session, 0, 0, 4 * Int32(Self.window))
    }

    /// Takes in bytes from the client. - Returns: false if the connection cannot go on.
    func receive(_ bytes: ByteBuffer) -> Bool {
        if !hasSentSettings {
            // A browser would put the replacement of a dead WebSocket on the same dead connection, and a page cannot prevent that.
            // The offer cannot be taken back (RFC 8441, 3), so it cannot wait for a request's User-Agent.
            let isBrowser = bytes.readableBytesView.dropFirst(Self.settingsOffset).starts(with: Self.browserSettings)
            sendSettings(offersWebSockets: !isBrowser)
        }
        // The library keeps no pointer to its input.
        let taken = bytes.withUnsafeReadableBytes {
            nghttp2_session_mem_recv(session, $0.baseAddress?.assumingMemoryBound(to: UInt8.self), $0.count)
        }
        // A head that goes on far beyond its limit is not waited for.
        return taken == bytes.readableBytes && fieldBytes <= 8 * headLimit.bytes
            && nghttp2_session_get_outbound_queue_size(session) <= Self.queueLimit
    }

    func nextEvent() -> (stream: StreamID, event: Event)? { events.popFirst() }

    /// The next frames for the client, about 64 KiB at most; nil if there are none.
    func nextOutput() -> ByteBuffer? {
        var output = ByteBuffer()
        while output.readableBytes < 64 << 10 {
            var start: UnsafePointer<UInt8>?
            let count = nghttp2_session_mem_send(session, &start)
            guard count > 0 else { break }
            // These bytes are valid until the next call into the library.
            output.writeBytes(UnsafeRawBufferPointer(start: start, count: count))
        }
        return output.readableBytes > 0 ? output : nil
    }

    /// Whether both sides have said everything.
    var isOver: Bool { nghttp2_session_want_read(session) == 0 && nghttp2_session_want_write(session) == 0 }

    /// Tells the client to open no more streams. Open ones go on.
    func goAway() {
        if !hasSentSettings { sendSettings(offersWebSockets: false) }
        nghttp2_submit_goaway(session, 0, nghttp2_session_get_last_proc_stream_id(session), 0, nil, 0)
    }

    // MARK: Streams

    /// Sends a response's head. A body follows a final one.
    func respond(to stream: StreamID, status: UInt, fields: Fields = []) {
        let all = [(name: ":status", value: String(status))] + fields
        var text: [UInt8] = []
        text.reserveCapacity(512)
        for (name, value) in all {
            text += name.utf8
            text += value.utf8
        }
        // The pairs point into `text`, and the library copies them before it returns.
        text.withUnsafeMutableBufferPointer { text in
            guard var next = text.baseAddress else { return }
            let pairs = all.map { field in
                let (name, value) = (field.name.utf8.count, field.value.utf8.count)
                defer { next += name + value }
                return nghttp2_nv(name: next, value: next + name, namelen: name, valuelen: value, flags: 0)
            }
            guard status >= 200 else {
                nghttp2_submit_headers(session, 0, stream, nil, pairs, pairs.count, nil)
                return
            }
            // The client may have reset it, and then no callback would ever remove its body.
            guard nghttp2_session_get_stream_local_close(session, stream) == 0 else { return }
            bodies[stream] = Body()
            var provider = Self.provider()
            nghttp2_submit_response(session, stream, pairs, pairs.count, &provider)
        }
    }

    func write(_ bytes: ByteBuffer, to stream: StreamID) {
        bodies[stream]?.parts.append(bytes)
        bodies[stream]?.byteCount += bytes.readableBytes
        nghttp2_session_resume_data(session, stream)
    }

    /// Ends the response after its waiting bytes.
    func finish(_ stream: StreamID) {
        bodies[stream]?.isComplete = true
        nghttp2_session_resume_data(session, stream)
    }

    /// Bytes of the response that wait for the client's window or for the socket.
    func unsent(of stream: StreamID) -> Int { bodies[stream]?.byteCount ?? 0 }

    /// The stream's reader has taken so many bytes, and the client may send as many again.
    func consumed(_ count: Int, of stream: StreamID) { nghttp2_session_consume_stream(session, stream, count) }

    /// Breaks a stream off, unless its whole response has left.
    func cancel(_ stream: StreamID) {
        guard nghttp2_session_get_stream_local_close(session, stream) == 0 else { return }
        nghttp2_submit_rst_stream(session, 0, stream, NGHTTP2_CANCEL.rawValue)
    }

    /// Says that a request was not looked at, so that the client may repeat it.
    func refuse(_ stream: StreamID) { nghttp2_submit_rst_stream(session, 0, stream, NGHTTP2_REFUSED_STREAM.rawValue) }

    // MARK: Callbacks. Each pointer is valid during its callback, and none is kept.

    private static func of(_ pointer: UnsafeMutableRawPointer?) -> HTTP2Session? {
        pointer.map { Unmanaged.fromOpaque($0).takeUnretainedValue() }
    }

    private static func connect(_ callbacks: OpaquePointer?) {
        nghttp2_session_callbacks_set_on_begin_headers_callback(callbacks) { _, _, owner in
            HTTP2Session.of(owner)?.forgetHead()
            return 0
        }
        nghttp2_session_callbacks_set_on_header_callback(callbacks) { _, _, name, nameCount, value, count, _, owner in
            HTTP2Session.of(owner)?.field(.init(start: name, count: nameCount), .init(start: value, count: count))
            return 0
        }
        nghttp2_session_callbacks_set_on_frame_recv_callback(callbacks) { _, frame, owner in
            if let frame { HTTP2Session.of(owner)?.received(frame.pointee) }
            return 0
        }
        nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks) { session, _, stream, data, count, owner in
            // Only streams hold a client back. A slow upload must not stop the WebSocket beside it.
            nghttp2_session_consume_connection(session, count)
            let bytes = ByteBuffer(bytes: UnsafeRawBufferPointer(start: data, count: count))
            HTTP2Session.of(owner)?.events.append((stream, .data(bytes)))
            return 0
        }
        nghttp2_session_callbacks_set_on_frame_send_callback(callbacks) { session, frame, _ in
            // After a whole response the rest of the request is of no use (RFC 9113, 8.1).
            if let header = frame?.pointee.hd, header.endsStream,
                nghttp2_session_get_stream_remote_close(session, header.stream_id) == 0
            {
                nghttp2_submit_rst_stream(session, 0, header.stream_id, NGHTTP2_NO_ERROR.rawValue)
            }
            return 0
        }
        nghttp2_session_callbacks_set_on_stream_close_callback(callbacks) { _, stream, _, owner in
            HTTP2Session.of(owner)?.bodies[stream] = nil
            HTTP2Session.of(owner)?.events.append((stream, .closed))
            return 0
        }
    }

    private static func provider() -> nghttp2_data_provider {
        nghttp2_data_provider(source: nghttp2_data_source()) { _, stream, start, room, flags, _, owner in
            guard let part = HTTP2Session.of(owner)?.fill(.init(start: start, count: room), from: stream),
                part.count > 0 || part.isLast
            else { return Int(NGHTTP2_ERR_DEFERRED.rawValue) }
            if part.isLast { flags?.pointee |= NGHTTP2_DATA_FLAG_EOF.rawValue }
            return part.count
        }
    }

    private var isOversize: Bool { fieldBytes > headLimit.bytes || fields.count > headLimit.fields }

    private func forgetHead() { (fields, fieldBytes) = ([], 0) }

    private func field(_ name: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) {
        fieldBytes += name.count + value.count + 32
        guard !isOversize else { return }
        fields.append((String(decoding: name, as: UTF8.self), String(decoding: value, as: UTF8.self)))
    }

    private func received(_ frame: nghttp2_frame) {
        if frame.hd.type == NGHTTP2_HEADERS.rawValue, frame.headers.cat == NGHTTP2_HCAT_REQUEST {
            events.append((frame.hd.stream_id, isOversize ? .oversizeHead : .head(fields)))
            forgetHead()
        }
        if frame.hd.endsStream { events.append((frame.hd.stream_id, .end)) }
    }

    private func fill(_ room: UnsafeMutableRawBufferPointer, from stream: StreamID) -> (count: Int, isLast: Bool)? {
        guard var body = bodies.removeValue(forKey: stream) else { return nil }
        defer { bodies[stream] = body }
        var count = 0
        while count < room.count, var part = body.parts.popFirst() {
            // The copy takes no more than the room that is left.
            count += part.readWithUnsafeReadableBytes { bytes in
                let piece = UnsafeRawBufferPointer(rebasing: bytes.prefix(room.count - count))
                UnsafeMutableRawBufferPointer(rebasing: room[count...]).copyMemory(from: piece)
                return piece.count
            }
            if part.readableBytes > 0 { body.parts.prepend(part) }
        }
        body.byteCount -= count
        if body.byteCount == 0 { events.append((stream, .drained)) }
        return (count, body.byteCount == 0 && body.isComplete)
    }

    /// Whether nothing written to the stream still waits, not even its end.
    func isDrained(_ stream: StreamID) -> Bool {
        guard let body = bodies[stream] else { return true }
        return body.isComplete ? nghttp2_session_get_stream_local_close(session, stream) != 0 : body.byteCount == 0
    }
}

extension nghttp2_frame_hd {
    fileprivate var endsStream: Bool {
        (type == NGHTTP2_DATA.rawValue || type == NGHTTP2_HEADERS.rawValue)
            && UInt32(flags) & NGHTTP2_FLAG_END_STREAM.rawValue != 0
    }
}
