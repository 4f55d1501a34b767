import CZlib
import NIOCore

/// The reading end of a connection's zlib stream. Each payload ends with a sync flush, whose last bytes are known.
final class Inflation {
    private static let flushEnd: [UInt8] = [0, 0, 0xFF, 0xFF]

    /// Allocated here and freed in `deinit`, as zlib keeps its address.
    private let stream: UnsafeMutablePointer<z_stream>
    private let header: Header
    private var plain = ByteBuffer()

    /// The values are zlib's window bits.
    enum Header: Int32 {
        case absent = -15
        case zlib = 15
        case gzip = 31
    }

    /// Nil when there is no memory for it.
    init?(header: Header = .zlib) {
        self.header = header
        stream = .allocate(capacity: 1)
        stream.initialize(to: z_stream())
        guard inflateInit2_(stream, header.rawValue, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size)) == Z_OK
        else {
            stream.deallocate()
            return nil
        }
    }

    deinit {
        inflateEnd(stream)
        stream.deallocate()
    }

    enum Reading {
        case needsMore
        case message(ByteBuffer)
        case violation(String)
    }

    /// A message of permessage-deflate (RFC 7692) without context takeover. Its sender has left out the end of the flush.
    static func message(_ bytes: UnsafeRawBufferPointer) -> ByteBuffer? {
        let reading = (Array(bytes) + flushEnd).withUnsafeBytes { Inflation(header: .absent)?.read($0) }
        return if case .message(let whole) = reading { whole } else { nil }
    }

    /// A response's body with `Content-Encoding: gzip`. Nil if it is damaged or cut off.
    static func gzipBody(_ bytes: [UInt8]) -> [UInt8]? {
        let reading = bytes.withUnsafeBytes { Inflation(header: .gzip)?.read($0) }
        return if case .message(let whole) = reading { Array(whole.readableBytesView) } else { nil }
    }

    /// Reads a frame's bytes on.
    func read(_ bytes: UnsafeRawBufferPointer) -> Reading {
        // zlib reads the bytes during the call only, and writes none of them.
        stream.pointee.next_in = UnsafeMutablePointer(
            mutating: bytes.baseAddress?.assumingMemoryBound(to: UInt8.self))
        stream.pointee.avail_in = UInt32(bytes.count)
        var status = Z_OK
        repeat {
            plain.writeWithUnsafeMutableBytes(minimumWritableBytes: 32 << 10) { room in
                stream.pointee.next_out = room.baseAddress?.assumingMemoryBound(to: UInt8.self)
                stream.pointee.avail_out = UInt32(room.count)
                status = inflate(stream, Z_SYNC_FLUSH)
                return room.count - Int(stream.pointee.avail_out)
            }
            let isComplete = status == Z_STREAM_END && header == .gzip
            guard status == Z_OK || status == Z_BUF_ERROR || isComplete else {
                return .violation("zlib status \(status)")
            }
            guard plain.readableBytes <= FrameReader.maximumMessage else {
                return .violation("a message of more than \(FrameReader.maximumMessage) bytes")
            }
        } while stream.pointee.avail_out == 0
        guard header == .gzip ? status == Z_STREAM_END : bytes.suffix(4).elementsEqual(Self.flushEnd) else {
            return .needsMore
        }
        let message = plain
        plain = ByteBuffer()
        return .message(message)
    }
}
