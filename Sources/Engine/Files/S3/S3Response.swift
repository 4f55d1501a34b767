import FluxOutgoing
import NIOConcurrencyHelpers
import NIOCore
import NIOHTTP1

/// A response whose body is still to be read. If it is left before the last piece, its connection is closed.
final class S3Response: ObjectReader {
    /// How long the service may be silent, or take no bytes.
    static let stepTimeout = TimeAmount.seconds(30)

    let status: Int
    let headers: HTTPHeaders
    private let transfer: HTTPTransfer
    private let text = NIOLockedValueBox("")

    init(head: HTTPTransfer.Head, transfer: HTTPTransfer) {
        (status, headers) = (head.status, head.headers)
        self.transfer = transfer
    }

    /// Bytes of the body, where the head says so.
    var length: Int? { headers.first(name: "content-length").flatMap(Int.init) }

    /// The first bytes of a body that was discarded, for error messages.
    var body: String { text.withLockedValue { $0 } }

    /// S3's error code, from a discarded body. A proxy's own answer has none.
    var errorCode: String? {
        let body = body
        guard let tag = body.firstRange(of: "<Code>") else { return nil }
        return String(body[tag.upperBound...].prefix { $0 != "<" })
    }

    /// Whether it is a web page that the bucket has not stored, such as a proxy's notice of maintenance. An object has an ETag.
    var isForeignPage: Bool {
        !headers.contains(name: "etag") && headers.first(name: "content-type")?.hasPrefix("text/html") == true
            && length != 0 && status != 204
    }

    /// Whether a discarded answer says that a PUT or DELETE is done. S3 sends no text with that, and 202 promises nothing.
    var confirmsChange: Bool {
        [200, 201, 204].contains(status) && errorCode == nil && (body.isEmpty || headers.contains(name: "etag"))
    }

    /// The size of the object, from a discarded answer that refuses a range: a field has it (RFC 9110, 15.5.17), or the
    /// body, as Amazon does it.
    var actualSize: Int? {
        if let field = headers.first(name: "content-range"),
            let size = field.split(separator: "/").last.flatMap({ Int($0) })
        {
            return size
        }
        let body = body
        guard let tag = body.firstRange(of: "<ActualObjectSize>") else { return nil }
        return Int(body[tag.upperBound...].prefix { $0.isNumber })
    }

    func next() async throws(StorageError) -> ByteBuffer? {
        do { return try await transfer.next(until: .now() + Self.stepTimeout) } catch {
            throw .unavailable(error.description)
        }
    }

    /// Reads the body to its end so that the connection can be used again, and keeps its beginning as `body`.
    func discard() async throws(StorageError) {
        var rest = 4_096
        do {
            while let piece = try await next() {
                let part = String(
                    buffer: piece.getSlice(at: piece.readerIndex, length: min(rest, piece.readableBytes)) ?? piece)
                rest -= min(rest, piece.readableBytes)
                text.withLockedValue { $0 += part }
            }
        } catch {
            // A refusal is one, also where its reasons are cut off.
            guard status >= 300 else { throw error }
        }
    }

    /// Whether the same request may succeed soon, as Amazon's list of error responses says. Discards the body if that tells.
    func mayPass() async throws(StorageError) -> Bool {
        switch status {
        case 408, 429, 500, 502, 503, 504: return true
        case 400, 409:
            try await discard()
            return ["RequestTimeout", "OperationAborted", "BadDigest"].contains(errorCode)
        case 404:
            // Traefik answers so while the service behind it restarts.
            try await discard()
            return errorCode == nil
        default: return false
        }
    }

    /// Closes the connection instead of reading on.
    func abandon() { transfer.cancel() }

    deinit { abandon() }
}
