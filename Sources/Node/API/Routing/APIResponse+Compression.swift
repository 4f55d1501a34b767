import CZlib
import HTTPTypes
import Hummingbird
import NIOCore

extension Route {
    /// Below these segments, responses have tokens or codes beside text that others choose. Their compressed length would help to
    /// guess the secret (BREACH).
    private static let segmentsWithSecrets: Set<Substring> = [
        "auth", "oauth2", "webhooks", "invites", "templates", "audit-logs", "members-search",
    ]

    var mayHoldSecrets: Bool { path.split(separator: "/").contains(where: Self.segmentsWithSecrets.contains) }
}

extension APIResponse {
    /// A smaller body fits into one packet as it is.
    private static let minimumCompressedBytes = 1_024

    /// Compresses a large JSON body with gzip, if the client accepts that. A `secret` response stays as it is, and so does one that
    /// another site has made a browser ask for.
    mutating func compress(for request: HTTPFields) {
        guard let json = jsonBody, json.readableBytes >= Self.minimumCompressedBytes,
            headers[.cacheControl] != "no-store"
        else { return }
        headers.append(HTTPField(name: .vary, value: "Accept-Encoding"))
        guard request.accepts(coding: "gzip"), request[.secFetchSite]?.hasSuffix("-site") != true,
            let compressed = Self.gzip(json)
        else { return }
        headers[.contentEncoding] = "gzip"
        body = ResponseBody(byteBuffer: compressed)
    }

    private static func gzip(_ text: ByteBuffer) -> ByteBuffer? {
        // zlib remembers the stream's address.
        let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
        stream.initialize(to: z_stream())
        defer { stream.deallocate() }
        // 16 more window bits ask for gzip's header.
        var status = deflateInit2_(
            stream, Z_BEST_SPEED, Z_DEFLATED, 16 + 14, 6, Z_DEFAULT_STRATEGY, ZLIB_VERSION,
            Int32(MemoryLayout<z_stream>.size))
        guard status == Z_OK else { return nil }
        defer { deflateEnd(stream) }
        var compressed = ByteBuffer()
        // zlib gets the bounds of both buffers, uses them only during `deflate`, and does not write to the input.
        compressed.writeWithUnsafeMutableBytes(minimumWritableBytes: text.readableBytes) { output in
            text.withUnsafeReadableBytes { input in
                stream.pointee.next_in = UnsafeMutablePointer(
                    mutating: input.baseAddress?.assumingMemoryBound(to: UInt8.self))
                stream.pointee.avail_in = UInt32(input.count)
                stream.pointee.next_out = output.baseAddress?.assumingMemoryBound(to: UInt8.self)
                stream.pointee.avail_out = UInt32(input.count)
                status = deflate(stream, Z_FINISH)
                return Int(stream.pointee.total_out)
            }
        }
        return status == Z_STREAM_END ? compressed : nil
    }
}
