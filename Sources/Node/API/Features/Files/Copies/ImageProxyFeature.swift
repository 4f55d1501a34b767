import FluxCore
import FluxFiles
import FluxOutgoing
import FluxPictures
import HTTPTypes
import NIOConcurrencyHelpers

/// Serves the outside pictures and videos of embeds (`proxy_url`), so that their hosts learn nothing about the readers.
///
/// It fetches only signed URLs, passes on nothing of the reader's request, and serves only what is a picture or a video by its bytes.
public struct ImageProxyFeature: Feature {
    private static let sizeLimit = 16 << 20
    private static let timeLimit = Duration.seconds(15)
    private static let lifetime = Duration.seconds(86_400)
    private static let cacheControl = "private, max-age=\(lifetime.components.seconds)"

    public let tag = "Files"
    private let services: Services
    private let signer: ProxySigner?
    private let resizer: ImageResizer
    private let outgoing: OutgoingHTTP
    /// By host, so that a slow one holds up only its own pictures.
    private let downloads = FairQueue<String>(running: 16, runningPerOwner: 4)
    /// By client address first, because one member can name many hosts.
    private let clients = FairQueue<[UInt8]>(running: 32, runningPerOwner: 8)
    /// The addresses that name no picture of this server, because finding that out asks every node.
    private let foreign = NIOLockedValueBox(GenerationCache<Int, Void>(generationLimit: 4_096))

    /// - Parameter signer: nil if the proxy is off.
    public init(services: Services, signer: ProxySigner?, resizer: ImageResizer, outgoing: OutgoingHTTP) {
        self.services = services
        self.signer = signer
        self.resizer = resizer
        self.outgoing = outgoing
    }

    public var routes: [Route] {
        for method in [HTTPRequest.Method.get, .head] {
            Route(method, atRoot: "/external/{signature}/{url}") { try await answer($0) }
        }
    }

    private func answer(_ request: APIRequest) async throws -> APIResponse {
        guard let url = signer?.url(try request.text("url"), signedWith: try request.text("signature")),
            let address = WebAddress(url.replacing(" ", with: "%20"))
        else { throw APIError.notFound }
        if let own = await ownPicture(at: address) { return Self.redirect(to: own, of: address, request) }
        let variant = ImageVariant(request.query)
        let client = request.context.clientAddress.limitingPrefix
        let source = ImageResizer.Source(name: url, lifetime: Self.lifetime) { range in
            do {
                return try await resizer.cache.open(
                    .init(url, variant: "original"), range: range, lifetime: Self.lifetime
                ) { try await clients.run(for: client) { try await download(address) } }
            } catch is ImageCache.Failure {
                return nil
            } catch StorageError.full {
                throw APIError.serviceUnavailable
            }
        }
        // Without a tag, because the other server may change the picture.
        var response = FileResponse(tag: nil, cache: Self.cacheControl)
        if let variant, let copy = try await resizer.answer(request, with: variant, of: source, as: &response) {
            return copy
        }
        guard let type = MediaType.of(start: try await source.start().bytes) else { throw APIError.notFound }
        return try await response.file(ofType: type, to: request, open: source.open)
    }

    /// Nil also if the storage cannot tell, because a cached outside picture needs none.
    private func ownPicture(at address: WebAddress) async -> OwnFile? {
        let key = address.url.hashValue
        if foreign.withLockedValue({ $0.find(key) }) != nil { return nil }
        if let own = try? await OwnFile.picture(at: address, services) { return own }
        foreign.withLockedValue { $0.insert((), for: key, lifetime: .seconds(60)) }
        return nil
    }

    /// The size that the reader asks for counts before the one in the address.
    private static func redirect(to file: OwnFile, of address: WebAddress, _ request: APIRequest) -> APIResponse {
        let written = QueryParameters(String(address.target.drop { $0 != "?" }.dropFirst()))
        let query = ["width", "height", "size", "format", "animated"].compactMap { name in
            (request.query[name] ?? written[name]).map { "\(name)=\(PercentEncoding.encode($0))" }
        }
        let location = file.address.target + (query.isEmpty ? "" : "?" + query.joined(separator: "&"))
        return APIResponse(status: 307, headers: [.location: location, .cacheControl: cacheControl])
    }

    private func download(_ address: WebAddress) async throws -> [UInt8] {
        try await downloads.run(for: address.host) {
            let accepted = ("Accept", "image/webp,image/png,image/jpeg,image/gif,video/*;q=0.8,*/*;q=0.5")
            let download = try? await outgoing.download(address, headers: [accepted], timeLimit: Self.timeLimit) { _ in
                .whole(atMost: Self.sizeLimit)
            }
            guard let bytes = download?.body, MediaType.of(start: bytes) != nil else {
                throw ImageCache.Failure(retryAfter: .seconds(60))
            }
            return bytes
        }
    }
}
