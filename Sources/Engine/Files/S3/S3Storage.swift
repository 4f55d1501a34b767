import FluxCore
import FluxOutgoing
import FluxSecurity
import Foundation
import Logging
import NIOCore
import NIOHTTP1

/// Keeps files in an S3-compatible service.
///
/// Requests that fail to connect, break off or are answered that they may pass are repeated with growing, jittered pauses, for
/// about seven seconds; every operation here may be repeated. Bodies stream in both directions.
///
/// A proxy may answer in the service's place. So an object counts as absent only with the error code `NoSuchKey`.
public final class S3Storage: ObjectStorage {
    private let configuration: S3Configuration
    private let signature: SignatureV4
    private let client: CurlClient
    private let backoff: Backoff
    private let deletionRefusal: DeletionRefusal?
    private static let attempts = 8
    private static let pieceBytes = 128 << 10
    public let isShared = true

    /// Makes a client; nothing is sent yet. Throws if the authorities are no certificates.
    /// - Parameter firstBackoff: before a request is sent for the second time.
    public init(
        _ configuration: S3Configuration, group: any EventLoopGroup, firstBackoff: Duration = .milliseconds(100),
        deletionRefusal: DeletionRefusal? = nil
    ) throws {
        self.deletionRefusal = deletionRefusal
        self.configuration = configuration
        backoff = Backoff(first: firstBackoff, longest: firstBackoff * 30)
        signature = SignatureV4(credentials: configuration.credentials, region: configuration.region)
        let authorities = try configuration.authoritiesPEM.map {
            try TLSContext(TLSConfiguration(role: .client(authoritiesPEM: $0)))
        }
        client = CurlClient(group: group, authorities: authorities.map { .success($0) })
    }

    public func put(
        _ content: UploadedContent, at key: ObjectKey, contentType: String
    ) async throws(StorageError) {
        var fields = [("content-length", String(content.size)), ("content-type", contentType)]
        if RunningDigest.hasMD5 { fields.append(("content-md5", try await Self.checksum(of: content))) }
        let response = try await perform("PUT", key, fields: fields, content: content)
        try await response.discard()
        guard response.confirmsChange else { throw refusal(response, "PUT", key) }
    }

    /// Object Lock demands a checksum. Unlike `x-amz-checksum-*`, MD5 is understood by every service.
    private static func checksum(of content: UploadedContent) async throws(StorageError) -> String {
        var digest = RunningDigest(.md5)
        for offset in stride(from: 0, to: content.size, by: pieceBytes) {
            do {
                let piece = try await content.read(offset..<offset + pieceBytes)
                digest.add(piece.readableBytesView)
            } catch {
                throw .unavailable("the upload cannot be read: \(error)")
            }
        }
        return Data(digest.finish()).base64EncodedString()
    }

    public func open(
        _ key: ObjectKey, range requested: RequestedRange?
    ) async throws(StorageError) -> OpenObject? {
        let fields = requested.map { [("range", $0.description)] } ?? []
        let response = try await perform("GET", key, fields: fields, content: nil)
        switch response.status {
        case 200 where !response.isForeignPage:
            guard let size = response.length else { throw .unavailable("an answer without a length") }
            return OpenObject(size: size, range: 0..<size, reader: response)
        case 206 where requested != nil:
            guard let (range, size) = Self.contentRange(response.headers.first(name: "content-range")) else {
                throw .unavailable("an answer without a range")
            }
            return OpenObject(size: size, range: range, reader: response)
        case 404:
            try await response.discard()
            guard response.errorCode == "NoSuchKey" else { throw refusal(response, "GET", key) }
            return nil
        case 416 where requested != nil:
            try await response.discard()
            throw .unsatisfiable(size: response.actualSize ?? 0)
        default:
            try await response.discard()
            throw refusal(response, "GET", key)
        }
    }

    public func delete(_ key: ObjectKey) async throws(StorageError) {
        if let reason = deletionRefusal?(key) { throw .unavailable(reason) }
        let response = try await perform("DELETE", key, fields: [], content: nil)
        try await response.discard()
        let isAbsent = response.status == 404 && response.errorCode == "NoSuchKey"
        guard response.confirmsChange || isAbsent else { throw refusal(response, "DELETE", key) }
    }

    public func list(_ body: ([ObjectKey]) async throws -> Void) async throws {
        var continuation: String?
        repeat {
            var query = [("list-type", "2"), ("prefix", configuration.prefix)]
            if let continuation { query.append(("continuation-token", continuation)) }
            let response = try await perform("GET", nil, query: query, fields: [], content: nil)
            guard response.status == 200 else {
                try await response.discard()
                throw refusal(response, "GET", nil)
            }
            var xml: [UInt8] = []
            while xml.count < ObjectListing.byteLimit, let piece = try await response.next() {
                xml += piece.readableBytesView
            }
            let page = try ObjectListing(xml, prefix: configuration.prefix)
            try await body(page.keys)
            continuation = page.continuation
        } while continuation != nil
    }

    private func refusal(_ response: S3Response, _ method: String, _ key: ObjectKey?) -> StorageError {
        let text = "\(method) \(key?.description ?? "bucket"): \(response.status) \(response.body.prefix(300))"
        let isRefused =
            switch response.status {
            case 404: response.errorCode != nil
            case 408, 429: false
            default: (300..<500).contains(response.status)
            }
        return isRefused ? .refused(text) : .unavailable(text)
    }

    /// Sends a request, again where that may help, and returns the response with its body unread.
    /// - Parameter key: nil for the bucket itself.
    private func perform(
        _ method: String, _ key: ObjectKey?, query: [(String, String)] = [], fields: [(String, String)],
        content: UploadedContent?
    ) async throws(StorageError) -> S3Response {
        var attempt = 1
        while true {
            do {
                let response = try await send(method, key, query: query, fields: fields, content: content)
                guard attempt < Self.attempts, try await response.mayPass() else { return response }
                response.abandon()
            } catch {
                if attempt == Self.attempts {
                    throw .unavailable("\(method) \(key?.description ?? "bucket"): \(error)")
                }
            }
            do {
                try await Task.sleep(for: backoff.delay(after: attempt, jitter: .random(in: 0...1)))
            } catch {
                throw .unavailable("cancelled")
            }
            attempt += 1
        }
    }

    private func send(
        _ method: String, _ key: ObjectKey?, query: [(String, String)] = [], fields: [(String, String)],
        content: UploadedContent?
    ) async throws -> S3Response {
        let path = configuration.path(of: key)
        let parameters = query.map { "\($0)=\(PercentEncoding.encode($1))" }.joined(separator: "&")
        let origin = (configuration.isSecure ? "https://" : "http://") + configuration.hostField
        guard let address = WebAddress(origin + (query.isEmpty ? path : "\(path)?\(parameters)")) else {
            throw StorageError.refused("the bucket's name is no part of a host name")
        }
        let signed = signature.sign(
            SignatureV4.Request(
                method: method, path: path, query: query, headers: fields + [("host", address.hostField)],
                payloadHash: content == nil ? SignatureV4.emptyPayload : SignatureV4.unsignedPayload),
            at: Int(Timestamp.now().seconds))
        let transfer = client.start(
            HTTPTransfer.Request(
                HTTPMethod(rawValue: method), address, headers: HTTPHeaders(signed),
                body: content.map { .streamed($0.size) } ?? .bytes([]), connection: .any))
        do {
            if let content { try await Self.send(content, with: transfer) }
            return S3Response(head: try await transfer.head(until: .now() + S3Response.stepTimeout), transfer: transfer)
        } catch {
            transfer.cancel()
            throw error
        }
    }

    /// Stops when the transfer ends: a service may refuse a file before it has all of it.
    private static func send(_ content: UploadedContent, with transfer: HTTPTransfer) async throws {
        for offset in stride(from: 0, to: content.size, by: pieceBytes) {
            let piece = try await content.read(offset..<offset + pieceBytes)
            guard await transfer.send(piece, until: .now() + S3Response.stepTimeout) else { return }
        }
    }

    /// Reads `bytes 0-9/100`.
    private static func contentRange(_ field: String?) -> (range: Range<Int>, size: Int)? {
        guard let field, field.hasPrefix("bytes ") else { return nil }
        let parts = field.dropFirst("bytes ".count).split(whereSeparator: { $0 == "-" || $0 == "/" })
        guard parts.count == 3, let first = Int(parts[0]), let last = Int(parts[1]), let size = Int(parts[2]),
            first >= 0, first <= last, last < size
        else { return nil }
        return (first..<last + 1, size)
    }
}
