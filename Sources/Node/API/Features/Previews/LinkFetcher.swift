import FluxCore
import FluxPictures
import NIOPosix

/// Fetches what a link leads to. Every request passes the guard against private addresses, and all of them share one deadline.
final class LinkFetcher: Sendable {
    private static let timeLimit = Duration.seconds(10)
    private static let pageLimit = 1 << 20
    private static let oEmbedLimit = 64 << 10
    /// A picture's size stands near its start, behind whatever its camera wrote.
    private static let pictureLimit = 256 << 10
    private static let pageTypes: Set = ["text/html", "application/xhtml+xml"]
    /// Those that browsers play.
    private static let videoTypes: Set = ["video/mp4", "video/webm", "video/quicktime"]

    private let outgoing: OutgoingHTTP
    private let userAgent: String
    private let services: Services
    /// Pages are parsed one at a time, and not on Swift's shared threads.
    private let parser = NIOThreadPool(numberOfThreads: 1)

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
            let start = try await own.start(beyond: Self.pictureLimit)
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
            let download = try await get(link, accept: "text/html,*/*;q=0.8", until: deadline) { type in
                .prefix(Self.pageTypes.contains(type) ? Self.pageLimit : Self.pictureLimit)
            }
            guard Self.pageTypes.contains(download.mediaType) else { return Self.preview(ofFile: download, at: link) }
            let page = try await parse(download.body, charset: download.charset)
            preview = LinkPreview(page, at: download.address)
            if let endpoint = page.oEmbed.flatMap(download.address.resolving) {
                try? await addOEmbed(at: endpoint, to: &preview, until: deadline)
            }
        }
        if let address = preview.picture?.address {
            let download = try? await get(address, accept: "image/webp,image/png,image/jpeg,image/gif", until: deadline)
            { _ in .prefix(Self.pictureLimit) }
            preview.picture = download.flatMap { Self.picture($0.body, at: address) }
            if preview.isClip, download.flatMap({ ImageHeader($0.body) })?.format == .gif { preview.kind = .gifv }
        }
        return preview.hasNoText && preview.picture == nil ? nil : preview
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
        _ address: WebAddress, accept: String, until deadline: ContinuousClock.Instant, limit: (String) -> BodyLimit
    ) async throws -> Download {
        try await outgoing.download(
            address, headers: [("User-Agent", userAgent), ("Accept", accept)], timeLimit: deadline - .now, limit: limit)
    }
}
