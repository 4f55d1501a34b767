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
    /// Compresses a large JSON body with gzip, if the client accepts that. A `secret` response stays as it is.
    mutating func compress(for request: HTTPFields) {
        guard let json = jsonBody, json.readableBytes >= Gzip.minimumBytes, headers[.cacheControl] != "no-store"
        else { return }
        headers.append(HTTPField(name: .vary, value: "Accept-Encoding"))
        guard Gzip.isAccepted(encodings: request[.acceptEncoding], fetchSite: request[.secFetchSite]),
            let compressed = Gzip.compress(json)
        else { return }
        headers[.contentEncoding] = "gzip"
        body = ResponseBody(byteBuffer: compressed)
    }
}

/// The compression of responses.
package enum Gzip {
    /// A smaller body fits into one packet as it is.
    static let minimumBytes = 1_024

    /// Whether a request's `Accept-Encoding` takes it, and no other site has made a browser send that request.
    static func isAccepted(encodings: String?, fetchSite: String?) -> Bool {
        guard let encodings, fetchSite?.hasSuffix("-site") != true else { return false }
        // Nearly all clients begin so.
        return encodings == "gzip" || encodings.hasPrefix("gzip,")
            || HTTPFields.accepts(coding: "gzip", in: [encodings])
    }

    /// Nil if the text is too small, or would not get smaller.
    package static func compress(_ text: ByteBuffer) -> ByteBuffer? {
        guard text.readableBytes >= minimumBytes else { return nil }
        // zlib remembers the stream's address.
        let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
        stream.initialize(to: z_stream())
        defer { stream.deallocate() }
        // 16 more window bits ask for gzip's header. A smaller window has to slide within a page of history, which costs more than it saves.
        var status = deflateInit2_(
            stream, Z_BEST_SPEED, Z_DEFLATED, 16 + 15, 8, Z_DEFAULT_STRATEGY, ZLIB_VERSION,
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
