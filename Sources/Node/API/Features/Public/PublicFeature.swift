import FluxCommands
import FluxCore
import FluxPictures
import FluxStore
import HTTPTypes
import Hummingbird
import NIOCore

/// Published channels: the routes that publish them, and the pages, feeds, sitemaps and files that visitors read (docs/api/public-pages.md).
public struct PublicFeature: Feature {
    public let tag = "Public pages"
    private let services: Services
    private let files: FileRoutes
    private let layout: PageLayout
    private let source: PageSource
    private let members: PublicContent
    private let changes: PublicChanges

    /// - Parameters:
    ///   - visitors: a pool of two connections that nothing else uses: one for the change log, one for pages.
    ///   - fontPath: where the web client has its typeface.
    public init(
        services: Services, database: Database, visitors: Database, files: FileRoutes, publicOrigin: String,
        fontPath: String?
    ) {
        self.services = services
        self.files = files
        layout = PageLayout(origin: publicOrigin, fontPath: fontPath)
        source = PageSource(
            changes: PublicChanges(visitors), loader: PageLoader(content: PublicContent(visitors), layout: layout))
        members = PublicContent(database)
        changes = PublicChanges(database)
    }

    public var jobs: [Job] { [Job("public.purge_changes", every: .seconds(60)) { try await changes.purge() }] }

    public var routes: [Route] {
        Route(
            .get, "/public-pages", "Get whether channels can be published", access: .user, response: ["enabled": .bool]
        ) {
            _ in .json(["enabled": .bool(try await members.isEnabled())])
        }
        Route(
            .put, "/channels/{channel}/publication", "Publish a channel", access: .user, limit: .guildChange,
            body: ["include_past?": .bool, "invite_code?": .nullable(.string(1, 32))], response: .channel,
            needs: .publishChannels, errors: [50024, 910_020, 910_021],
            notes: """
                Turning `include_past` on also needs READ_MESSAGE_HISTORY. `invite_code` must be a valid invite to this
                channel. A missing field keeps its value.
                """
        ) { request in
            let (id, body) = (try request.id("channel"), try await request.json())
            guard try await members.isEnabled() else { throw APIError.publicPagesDisabled }
            return try await services.performInGuild(of: id, request, body: body, .setPublished(id, true))
        }
        Route(
            .delete, "/channels/{channel}/publication", "Unpublish a channel", access: .user, limit: .guildChange,
            response: .channel, needs: .publishChannels
        ) { request in
            let id = try request.id("channel")
            return try await services.performInGuild(of: id, request, .setPublished(id, false))
        }
        for method in [HTTPRequest.Method.get, .head] {
            visitorRoute(method, "/robots.txt") { try await document(.robots, $0) }
            visitorRoute(method, "/sitemap.xml") { try await document(.sitemapIndex, $0) }
            visitorRoute(method, "/public/{channel}") { request in
                try await document(PagePath(channel: request.text("channel"), item: nil, query: request.query), request)
            }
            visitorRoute(method, "/public/{channel}/{item}") { request in
                let path = try PagePath(
                    channel: request.text("channel"), item: request.text("item"), query: request.query)
                return try await document(path, request)
            }
            visitorRoute(method, "/public/{channel}/{item}/{message}/{index}/{file}", limit: .publicFile) {
                try await file($0)
            }
        }
    }

    /// A route that is limited by address, and whose refusals are pages.
    private func visitorRoute(
        _ method: HTTPRequest.Method, _ path: String, limit: RateLimitBucket = .publicPage,
        handler: @escaping Route.Handler
    ) -> Route {
        Route(method, atRoot: path) { request in
            do {
                try await request.admit(to: limit)
                return try await handler(request)
            } catch {
                let refusal = Failure.refusal(for: error, logger: request.context.logger)
                var headers = layout.headers
                headers[.contentType] = "text/html; charset=utf-8"
                headers[.cacheControl] = "no-store"
                headers[.retryAfter] =
                    APIResponse.refusal(refusal).headers[.retryAfter] ?? (refusal.status == 503 ? "10" : nil)
                let body = ByteBuffer(bytes: layout.page(of: refusal).bytes)
                return APIResponse(status: refusal.status, headers: headers, body: ResponseBody(byteBuffer: body))
            }
        }
    }

    private func document(_ path: PagePath?, _ request: APIRequest) async throws -> APIResponse {
        guard let path, case .document(let body, let type, let tag, let canonical) = try await page(path, request)
        else { throw APIError.notFound }
        var headers = layout.headers
        let asked = request.http.uri.path
        // Clients differ in how they percent-encode.
        if let canonical, canonical != asked, PercentEncoding.decode(canonical) != PercentEncoding.decode(asked) {
            headers[.location] = canonical + path.query
            return APIResponse(status: 301, headers: headers)
        }
        headers[.eTag] = tag
        if request.http.headers.hasCopy(tagged: tag) { return APIResponse(status: 304, headers: headers) }
        headers[.contentType] = type
        return APIResponse(status: 200, headers: headers, body: ResponseBody(byteBuffer: body))
    }

    private func file(_ request: APIRequest) async throws -> APIResponse {
        let path = PagePath.files(try request.id("channel"), item: try request.id("item"), try request.id("message"))
        guard case .files(let channelID, let attachments) = try await page(path, request),
            let index = Int(try request.text("index")), attachments.indices.contains(index),
            attachments[index].filename == (try request.text("file"))
        else { throw APIError.notFound }
        // One size only, so that visitors cannot order conversions.
        let variant = try request.query.flag("preview") == true ? ImageVariant(width: 1_200, height: 1_200) : nil
        return try await files.attachment(
            attachments[index].id, named: attachments[index].filename, in: channelID, variant: variant,
            cache: "no-cache", to: request)
    }

    private func page(_ path: PagePath, _ request: APIRequest) async throws -> Page {
        try await source.page(at: path, for: request.context.clientAddress.limitingPrefix)
    }
}

extension APIError {
    fileprivate static let publicPagesDisabled = APIError(
        status: 403, code: 910_020, message: "The operator of this server has not allowed public pages.")
}
