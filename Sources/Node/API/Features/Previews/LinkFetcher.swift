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
    private let storage: any ObjectStorage
    private let origin: String?
    /// Pages are parsed one at a time, and not on Swift's shared threads.
    private let parser = NIOThreadPool(numberOfThreads: 1)

    init(outgoing: OutgoingHTTP, userAgent: String, storage: any ObjectStorage, publicOrigin: String) {
        self.outgoing = outgoing
        self.userAgent = userAgent
        self.storage = storage
        origin = WebAddress(publicOrigin)?.origin
        parser.start()
    }

    deinit { parser.shutdownGracefully { _ in } }

    /// Nil if the link leads to nothing that can be shown. Throws if it does not answer; a failed picture or oEmbed request only
    /// leaves its part out.
    func preview(of link: WebAddress) async throws -> LinkPreview? {
        guard link.origin != origin else { return try await preview(ofOwn: link) }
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

    /// Of this server's own addresses only an upload gets a preview. Clients draw invites and messages, with their reader's rights.
    private func preview(ofOwn link: WebAddress) async throws -> LinkPreview? {
        let path = link.target.prefix { $0 != "?" }
        guard let (_, channel, attachment, name) = path.wholeMatch(of: #//attachments/(\d+)/(\d+)/([^/]+)/#)?.output,
            let channelID = Snowflake(String(channel)), let attachmentID = Snowflake(String(attachment)),
            let filename = PercentEncoding.decode(name), let address = link.resolving(String(path)),
            let key = AttachmentStore.key(channelID: channelID, attachmentID: attachmentID, filename: filename),
            let object = try await storage.open(key, range: nil)
        else { return nil }
        var file = Download(address: address, mediaType: MediaType.of(filename) ?? "", body: [])
        while file.body.count < Self.pictureLimit, let piece = try await object.reader.next() {
            file.body += piece.readableBytesView
        }
        return Self.preview(ofFile: file, at: address)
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
