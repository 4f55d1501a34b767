import FluxCore
import FluxOutgoing
import FluxPictures
import NIOPosix

/// Fetches what a link leads to. Every request passes the guard against private addresses, and all of them share one deadline.
final class LinkFetcher: Sendable {
    private enum Content {
        /// With the address that answered.
        case page(HTMLPage, WebAddress)
        case file(Download)
    }

    private static let timeLimit = Duration.seconds(10)
    private static let pageLimit = 1 << 20
    private static let oEmbedLimit = 64 << 10
    /// A picture's size stands near its start, behind whatever its camera wrote.
    private static let pictureLimit = 256 << 10
    /// For the second request, if the start of a page or picture was not enough.
    private static let longLimit = 4 << 20
    private static let pageTypes: Set = ["text/html", "application/xhtml+xml"]
    private static let anyType = "text/html,*/*;q=0.8"
    private static let pictureTypes = "image/webp,image/png,image/jpeg,image/gif"
    /// Those that browsers play.
    private static let videoTypes: Set = ["video/mp4", "video/webm", "video/quicktime"]

    private let outgoing: OutgoingHTTP
    private let userAgent: String
    private let services: Services
    /// Pages are parsed one at a time, and not on Swift's shared threads.
    private let parser = NIOThreadPool(numberOfThreads: 1)
    /// Few of the long downloads run at once, because each holds its bytes until they are parsed.
    private let longDownloads = FairQueue<String>(running: 8, runningPerOwner: 2, wait: LinkFetcher.timeLimit)

    init(outgoing: OutgoingHTTP, userAgent: String, services: Services) {
        self.outgoing = outgoing
        self.userAgent = userAgent
        self.services = services
        parser.start()
    }

    deinit { parser.shutdownGracefully { _ in } }

    /// Nil if the link leads to nothing that can be shown. Throws if it does not answer; a failed picture or oEmbed request only
    /// leaves its part out.
    func preview(of link: WebAddress) async throws -> LinkPreview? {
        if let own = try await OwnFile(link, services) {
            var start = try await own.start(beyond: Self.pictureLimit)
            if PictureInfo.contentType(of: start) != nil, PictureInfo(start) == nil {
                start = try await own.start(beyond: Self.longLimit)
            }
            let file = Download(address: own.address, mediaType: MediaType.of(own.name) ?? "", body: start)
            return Self.preview(ofFile: file, at: own.address)
        }
        // Clients draw this server's invites and messages, with their reader's rights.
        if link.origin == WebAddress(services.mediaBase.origin)?.origin { return nil }
        if try await isPrivate(atDiscord: link) { return nil }
        let deadline = ContinuousClock.now + Self.timeLimit
        var preview = LinkPreview()
        if let endpoint = OEmbed.address(for: link) {
            try? await addOEmbed(at: endpoint, to: &preview, until: deadline)
        }
        if preview.hasNoText {
            switch try await content(of: link, until: deadline) {
            case nil: return nil
            case .file(let file): return Self.preview(ofFile: await withSize(file, until: deadline), at: link)
            case .page(let page, let address):
                preview = LinkPreview(page, at: address)
                if let endpoint = page.oEmbed.flatMap(address.resolving) {
                    try? await addOEmbed(at: endpoint, to: &preview, until: deadline)
                }
            }
        } else if preview.lacksPart {
            // The other half of the time is left for the picture.
            let halfway = ContinuousClock.now + (deadline - .now) / 2
            if case .page(let page, let address)? = try? await content(of: link, until: halfway) {
                preview.add(page: LinkPreview(page, at: address))
            }
        }
        if let address = preview.picture?.address {
            let download = try? await get(address, accept: Self.pictureTypes, until: deadline) { _ in
                .prefix(Self.pictureLimit)
            }
            preview.picture = nil
            if let download {
                preview.picture = Self.picture(await withSize(download, until: deadline).body, at: address)
                if preview.isClip, ImageHeader(download.body)?.format == .gif { preview.kind = .gifv }
            }
        }
        return preview.hasNoText && preview.picture == nil ? nil : preview
    }

    /// Follows redirects and `meta refresh`. Nil for a page that asks for consent to cookies, since it says nothing about the link.
    private func content(of link: WebAddress, until deadline: ContinuousClock.Instant) async throws -> Content? {
        var (address, redirects) = (link, Redirects())
        while true {
            let download = try await get(address, accept: Self.anyType, after: redirects, until: deadline) { type in
                .prefix(Self.pageTypes.contains(type) ? Self.pageLimit : Self.pictureLimit)
            }
            (address, redirects) = (download.address, download.redirects)
            guard Self.pageTypes.contains(download.mediaType) else { return .file(download) }
            if address.host.hasPrefix("consent.") { return nil }
            var page = try await parse(download.body, charset: download.charset)
            if download.isCut, LinkPreview(page, at: address).lacksPart {
                let longer = await again(download, accept: Self.anyType, until: deadline) {
                    try await parse($0.body, charset: $0.charset)
                }
                page = longer ?? page
            }
            guard let next = page.redirect.flatMap(address.resolving), next != address else {
                return .page(page, address)
            }
            try redirects.follow()
            address = next
        }
    }

    /// The same file, with more of it if it is a picture whose size has not come yet.
    private func withSize(_ file: Download, until deadline: ContinuousClock.Instant) async -> Download {
        guard file.isCut, PictureInfo.contentType(of: file.body) != nil, PictureInfo(file.body) == nil else {
            return file
        }
        return await again(file, accept: Self.pictureTypes, until: deadline) { $0 } ?? file
    }

    /// Downloads more of what was cut. Nil if that fails, or leads elsewhere.
    private func again<Value>(
        _ start: Download, accept: String, until deadline: ContinuousClock.Instant,
        read: (Download) async throws -> Value
    ) async -> Value? {
        try? await longDownloads.run(for: start.address.host) { () async throws -> Value? in
            let longer = try await get(start.address, accept: accept, after: start.redirects, until: deadline) { _ in
                .prefix(Self.longLimit)
            }
            return longer.address == start.address ? try await read(longer) : nil
        }
    }

    /// Whether fetching a link would tell Discord an id, a webhook's token or an invite's code of this server.
    private func isPrivate(atDiscord link: WebAddress) async throws -> Bool {
        let isApp = link.host.wholeMatch(of: #/(?:(?:www|ptb|canary)\.)?discord(?:app)?\.com/#) != nil
        guard isApp || link.host == "discord.gg" else { return false }
        if isApp, link.target.prefixMatch(of: #//(?:api|channels|oauth2|users)//#) != nil { return true }
        guard let (_, code) = link.target.prefixMatch(of: #/(?:/invite)?/([A-Za-z0-9]{1,32})/#)?.output else {
            return false
        }
        return try await services.directory.guild(ofInvite: String(code)) != nil
    }

    private static func preview(ofFile file: Download, at link: WebAddress) -> LinkPreview? {
        var preview = LinkPreview()
        if let picture = picture(file.body, at: link) {
            (preview.kind, preview.picture) = (.image, picture)
        } else if videoTypes.contains(file.mediaType) {
            (preview.kind, preview.video) = (.video, LinkPreview.Media(address: link))
        } else {
            return nil
        }
        return preview
    }

    private static func picture(_ start: [UInt8], at address: WebAddress) -> LinkPreview.Media? {
        PictureInfo(start).map { LinkPreview.Media(address: address, width: $0.width, height: $0.height) }
    }

    private func addOEmbed(
        at endpoint: WebAddress, to preview: inout LinkPreview, until deadline: ContinuousClock.Instant
    ) async throws {
        let download = try await get(endpoint, accept: "application/json", until: deadline) { _ in
            .whole(atMost: Self.oEmbedLimit)
        }
        let json = try JSON.parse(input: download.body, limits: .frame)
        var html: HTMLPage?
        if let text = json["html"]?.stringValue { html = try await parse(Array(text.utf8), charset: "utf-8") }
        preview.add(oEmbed: json, html: html, at: download.address)
    }

    private func parse(_ bytes: [UInt8], charset: String?) async throws -> HTMLPage {
        try await parser.runIfActive { HTMLPage(bytes, charset: charset) }
    }

    private func get(
        _ address: WebAddress, accept: String, after redirects: Redirects = Redirects(),
        until deadline: ContinuousClock.Instant, limit: (String) -> BodyLimit
    ) async throws -> Download {
        try await outgoing.download(
            address, headers: [("User-Agent", userAgent), ("Accept", accept)], after: redirects,
            timeLimit: deadline - .now, limit: limit)
    }
}
