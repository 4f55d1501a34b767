import CZlib
import NIOCore
import NIOHTTP1

/// The WebSocket extension permessage-deflate (RFC 7692), without context takeover in either direction.
///
/// No message depends on an earlier one, so all connections of a loop share one instance, and an idle connection costs no memory.
final class PerMessageDeflate {
    static let header = "sec-websocket-extensions"
    /// The header's value in the response.
    static let agreement = "permessage-deflate; server_no_context_takeover; client_no_context_takeover"
    /// A smaller payload fits into one packet as it is.
    static let minimumBytes = 1_024

    /// The end of a sync flush, which is left out on the wire (7.2.1).
    private static let tail: [UInt8] = [0, 0, 0xFF, 0xFF]

    private let deflater: DeflateStream
    /// On the heap, because zlib keeps a pointer back to it.
    private let inflater: UnsafeMutablePointer<z_stream>

    /// - Returns: nil when there is no memory for the streams.
    init?() {
        guard let deflater = DeflateStream(level: 1, windowBits: 15, memoryLevel: 7) else { return nil }
        self.deflater = deflater
        inflater = .allocate(capacity: 1)
        inflater.initialize(to: z_stream())
        guard inflateInit2_(inflater, -15, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size)) == Z_OK else { return nil }
    }

    deinit {
        inflateEnd(inflater)
        inflater.deallocate()
    }

    /// Whether a request has an offer that `agreement` answers. One that limits the server's window is declined.
    static func isOffered(in headers: HTTPHeaders) -> Bool {
        headers[canonicalForm: header].contains { offer in
            let words = offer.filter { $0 != " " && $0 != "\t" && $0 != "\"" }.split(separator: ";")
            return words.first == "permessage-deflate" && words.dropFirst().allSatisfy(acceptedParameters.contains)
                && Set(words.map { $0.prefix { $0 != "=" } }).count == words.count
        }
    }

    private static let acceptedParameters = Set<Substring>(
        ["server_no_context_takeover", "client_no_context_takeover", "client_max_window_bits"]
            + (8...15).map { "client_max_window_bits=\($0)" })

    /// Writes a text message as one compressed frame.
    func writeFrame(of text: ByteBuffer, into buffer: inout ByteBuffer) {
        var payload = ByteBufferAllocator().buffer(capacity: text.readableBytes / 4)
        deflater.restartWithoutHeader()
        text.withUnsafeReadableBytes { deflater.write($0, into: &payload) }
        deflater.flush(into: &payload)
        payload.moveWriterIndex(to: payload.writerIndex - Self.tail.count)
        let header = WebSocketFrameHeader(opcode: .text, payloadLength: payload.readableBytes)
        // The buffer makes room for the header first.
        buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: header.byteCount) { bytes in
            header.write(to: bytes)
            bytes[0] |= WebSocketFrameHeader.compressedBit
            return header.byteCount
        }
        buffer.writeImmutableBuffer(payload)
    }

    /// Decompresses a client's message. It stops one byte beyond `limit` (I8).
    func decompress(_ payload: ByteBuffer, limit: Int) throws(WebSocketFrameParser.Failure) -> ByteBuffer {
        var input = Array(payload.readableBytesView) + Self.tail
        var (text, status) = (ByteBuffer(), Z_OK)
        inflateReset(inflater)
        // zlib gets the bounds of both buffers, and uses them only during `inflate`.
        input.withUnsafeMutableBufferPointer { input in
            inflater.pointee.next_in = input.baseAddress
            inflater.pointee.avail_in = UInt32(input.count)
            repeat {
                let allowed = limit + 1 - text.readableBytes
                text.writeWithUnsafeMutableBytes(minimumWritableBytes: 512) { output in
                    let room = min(output.count, allowed)
                    inflater.pointee.next_out = output.baseAddress?.assumingMemoryBound(to: UInt8.self)
                    inflater.pointee.avail_out = UInt32(room)
                    status = inflate(inflater, Z_SYNC_FLUSH)
                    return room - Int(inflater.pointee.avail_out)
                }
            } while status == Z_OK && inflater.pointee.avail_out == 0 && text.readableBytes <= limit
        }
        guard text.readableBytes <= limit else { throw .messageTooLarge }
        // Z_BUF_ERROR says that the step before had already written everything.
        guard status == Z_OK || status == Z_STREAM_END || status == Z_BUF_ERROR else { throw .malformedCompression }
        return text
    }
}
