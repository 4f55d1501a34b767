import FluxCore
import FluxOutgoing

/// What a link leads to, within the limits of an embed. Its texts are one line each, and its addresses are `http` or `https`.
struct LinkPreview: Sendable, Equatable {
    struct Media: Sendable, Equatable {
        var address: WebAddress
        var width: Int?
        var height: Int?
    }

    struct Name: Sendable, Equatable {
        var text: String
        var address: WebAddress?
    }

    var kind = PreviewKind.link
    var title: String?
    var description: String?
    var color: Int?
    var provider: Name?
    var author: Name?
    var picture: Media?
    var video: Media?
    /// The page calls itself a clip, as the pages of GIFs do.
    private(set) var isClip = false

    /// Whether a card would have nothing to read.
    var hasNoText: Bool { title == nil && description == nil }

    /// Whether more of its page could add to a card.
    var lacksPart: Bool { description == nil || picture == nil }

    /// Discord's embed object. `type` must stay first: `Message.awaits` tells it from an imported one by that.
    func embed(of link: String) -> JSON {
        func name(_ name: Name) -> JSON {
            JSON(members: ["name": .string(name.text), "url": name.address.map { .string($0.url) }])
        }
        func media(_ media: Media) -> JSON {
            JSON(members: [
                "url": .string(media.address.url), "width": media.width.map { JSON($0) },
                "height": media.height.map { JSON($0) },
            ])
        }
        return JSON(members: [
            "type": .string(kind.rawValue), "url": .string(link), "title": title.map(JSON.string),
            "description": description.map(JSON.string), "color": color.map { JSON($0) },
            "provider": provider.map(name),
            "author": author.map(name), "thumbnail": picture.map(media), "video": video.map(media),
        ])
    }
}

extension LinkPreview {
    /// Reads Open Graph, then Twitter's tags, then the page's title and description.
    init(_ page: HTMLPage, at address: WebAddress) {
        let base = page.base.flatMap(address.resolving) ?? address
        title = Self.line(page.first(.title, .twitterTitle) ?? page.title, 256)
        description = Self.line(page.first(.description, .twitterDescription, .plainDescription), 350)
        color = page.first(.color).flatMap(Self.color)
        provider = Self.line(page.first(.site), 256).map { Name(text: $0) }
        let image = page.first(.secureImage, .image, .imageURL, .twitterImage, .twitterImageSource)
        picture = Self.resolve(image, base).map { Media(address: $0) }
        video = Self.resolve(page.first(.secureVideo, .videoURL, .video), base).map {
            Media(
                address: $0, width: Self.pixels(page.first(.videoWidth).flatMap { Int($0) }),
                height: Self.pixels(page.first(.videoHeight).flatMap { Int($0) }))
        }
        kind = video != nil ? .video : page.first(.twitterCard) == "summary_large_image" ? .article : .link
        isClip = page.first(.kind) == "video.other"
    }

    /// Takes the description and the picture that an oEmbed response lacks from its page. The title may be that of a sign-in page.
    mutating func add(page: LinkPreview) {
        description = description ?? page.description
        guard picture == nil else { return }
        picture = page.picture
        if kind == .link, page.kind == .article { kind = .article }
    }

    /// Fills what is missing from an oEmbed response. Its `html` is never passed on.
    /// - Parameter html: that member, parsed. It has a video's player, or the text of a post.
    mutating func add(oEmbed json: JSON, html: HTMLPage?, at address: WebAddress) {
        func name(_ key: String) -> Name? {
            Self.line(json[key + "_name"]?.stringValue, 256).map {
                Name(text: $0, address: Self.resolve(json[key + "_url"]?.stringValue, address))
            }
        }
        let type = json["type"]?.stringValue
        title = title ?? Self.line(json["title"]?.stringValue, 256)
        if hasNoText { description = Self.line(html?.firstParagraph, 350) }
        provider = name("provider") ?? provider
        author = name("author")
        let shown = json[type == "photo" ? "url" : "thumbnail_url"]?.stringValue
        picture = picture ?? Self.resolve(shown, address).map { Media(address: $0) }
        if type == "photo", kind == .link { kind = .article }
        guard type == "video" else { return }
        kind = .video
        video =
            video
            ?? Self.resolve(html?.frame, address).map {
                Media(
                    address: $0, width: Self.pixels(json["width"]?.intValue),
                    height: Self.pixels(json["height"]?.intValue))
            }
    }

    /// One line, without controls, nor the marks that would turn the text around it.
    private static func line(_ text: String?, _ limit: Int) -> String? {
        let scalars = Array((text ?? "").unicodeScalars.prefix(4_096)).filter {
            $0.properties.isWhitespace || $0.properties.generalCategory != .control && !$0.properties.isBidiControl
        }
        let words = scalars.split(whereSeparator: \.properties.isWhitespace).joined(separator: [" "])
        return EmbedFitter.cut(String(String.UnicodeScalarView(words)), limit).flatMap { $0.isInvisible ? nil : $0 }
    }

    private static func resolve(_ reference: String?, _ base: WebAddress) -> WebAddress? {
        guard let reference, !reference.isEmpty, let address = base.resolving(reference) else { return nil }
        return address.url.utf8.count <= MessageLimits.address ? address : nil
    }

    private static func pixels(_ count: Int?) -> Int? { count.flatMap { (1...65_535).contains($0) ? $0 : nil } }

    /// Reads `#rgb` or `#rrggbb`.
    private static func color(_ text: String) -> Int? {
        let digits = text.dropFirst()
        guard text.hasPrefix("#"), digits.count == 3 || digits.count == 6, digits.allSatisfy(\.isHexDigit) else {
            return nil
        }
        return Int(digits.count == 3 ? String(digits.flatMap { [$0, $0] }) : String(digits), radix: 16)
    }
}
