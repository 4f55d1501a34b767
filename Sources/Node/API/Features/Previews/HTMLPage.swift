import CHTML
import FluxCore
import FluxOutgoing

/// The parts of an HTML page that describe it. Of repeated ones the first counts, and each keeps at most 4 KiB.
struct HTMLPage: Sendable, Equatable {
    /// The `property` or `name` of a `meta` element.
    enum Meta: String, Sendable {
        case title = "og:title"
        case description = "og:description"
        case site = "og:site_name"
        case kind = "og:type"
        case image = "og:image"
        case imageURL = "og:image:url"
        case secureImage = "og:image:secure_url"
        case video = "og:video"
        case videoURL = "og:video:url"
        case secureVideo = "og:video:secure_url"
        case videoWidth = "og:video:width"
        case videoHeight = "og:video:height"
        case twitterCard = "twitter:card"
        case twitterTitle = "twitter:title"
        case twitterDescription = "twitter:description"
        case twitterImage = "twitter:image"
        case twitterImageSource = "twitter:image:src"
        case plainDescription = "description"
        case color = "theme-color"
    }

    private static let textLimit = 4_096
    /// Processor time after which the rest of a page is ignored. An ordinary page needs a fraction of it.
    private static let milliseconds = 250
    /// The bytes that are searched for the declaration of a charset.
    private static let declarationLimit = 8_192
    /// A page that stays for more seconds is meant to be read.
    private static let refreshDelay = 10

    private var meta: [Meta: String] = [:]
    /// The addresses of `base`, of the oEmbed link and of the first `iframe`, as they are written.
    private(set) var base: String?
    private(set) var oEmbed: String?
    private(set) var frame: String?
    private var charset: String?
    private var refresh: String?
    /// The text of the first `title` and `p`, by element.
    private var texts: [String: [UInt8]] = [:]
    /// The element whose text is being read.
    private var open: String?
    /// An SVG has titles of its own.
    private var svgDepth = 0

    var title: String? { texts["title"].map { String(decoding: $0, as: UTF8.self) } }
    var firstParagraph: String? { texts["p"].map { String(decoding: $0, as: UTF8.self) } }

    /// Where `meta refresh` leads, as it is written. Nil for a page that describes itself: that only turns away browsers without scripts.
    var redirect: String? {
        guard first(.title, .twitterTitle, .description, .twitterDescription, .plainDescription) == nil,
            let refresh, let delay = Int(refresh.prefix(while: \.isNumber)), delay <= Self.refreshDelay
        else { return nil }
        var rest = refresh.drop { $0.isNumber || $0 == "." }.drop { $0 == ";" || $0 == "," || $0.isWhitespace }
        if let label = rest.prefixMatch(of: #/(?i)url\s*=\s*/#) { rest = rest[label.range.upperBound...] }
        if let quote = rest.first, quote == "'" || quote == "\"" { rest = rest.dropFirst().prefix { $0 != quote } }
        return rest.isEmpty ? nil : String(rest)
    }

    /// The first of these that the page has.
    func first(_ names: Meta...) -> String? { names.lazy.compactMap { meta[$0] }.first }

    /// Blocks. Call it from one thread at a time.
    /// - Parameter charset: that of `Content-Type`, which counts before the page's own declaration.
    init(_ bytes: [UInt8], charset: String?) {
        let declared =
            charset.flatMap(Charset.init(header:))
            ?? HTMLPage(utf8: bytes.prefix(Self.declarationLimit).filter { $0 < 0x80 }).charset.flatMap(
                Charset.init(_:))
        self.init(utf8: HTMLEntities.numbered(in: Array(Charset.text(of: bytes, declared: declared).utf8)))
    }

    private init(utf8: [UInt8]) {
        // libxml2 takes a NUL for the end.
        let utf8 = utf8.position(of: 0) == nil ? utf8 : utf8.filter { $0 != 0 }
        // Safe: the callbacks run within `flux_html_parse`, one at a time, and `context` is this page. They copy what they keep, and
        // read as many elements as `html.h` promises.
        withUnsafeMutablePointer(to: &self) { page in
            let handler = flux_html_handler(
                context: page,
                start: { context, name, attributes, count in
                    let pairs = UnsafeBufferPointer(start: attributes, count: 2 * count)
                    context.assumingMemoryBound(to: HTMLPage.self).pointee.start(String(cString: name)) { wanted in
                        let index = (0..<count).first {
                            pairs[2 * $0].map(String.init(cString:))?.utf8.elementsEqual(wanted.utf8) == true
                        }
                        guard let index, let value = pairs[2 * index + 1] else { return nil }
                        return HTMLPage.cut(String(cString: value))
                    }
                },
                end: { context, name in
                    context.assumingMemoryBound(to: HTMLPage.self).pointee.end(String(cString: name))
                },
                text: { context, bytes, count in
                    context.assumingMemoryBound(to: HTMLPage.self).pointee.append(
                        UnsafeBufferPointer(start: bytes, count: count))
                })
            flux_html_parse(utf8, utf8.count, Self.milliseconds, handler)
        }
    }

    /// Nil for an empty value.
    private static func cut(_ value: String) -> String? {
        let text = String(decoding: value.utf8.prefix(textLimit), as: UTF8.self).withoutSpaceAround.cuttingCharacters()
        return text.isEmpty ? nil : text
    }

    private mutating func start(_ element: String, attribute: (String) -> String?) {
        switch element {
        case "meta":
            for name in ["property", "name"] {
                guard let key = attribute(name).flatMap({ Meta(rawValue: $0.lowercased()) }) else { continue }
                meta[key] = meta[key] ?? attribute("content")
            }
            charset = charset ?? attribute("charset")
            let field = attribute("http-equiv")?.lowercased()
            if field == "refresh" { refresh = refresh ?? attribute("content") }
            if charset == nil, field == "content-type" {
                charset = attribute("content").flatMap { HeaderParameters($0[...].unicodeScalars)["charset"] }
            }
        case "link" where oEmbed == nil && attribute("type")?.lowercased() == "application/json+oembed":
            oEmbed = attribute("href")
        case "base": base = base ?? attribute("href")
        case "iframe": frame = frame ?? attribute("src")
        case "svg": svgDepth += 1
        case "br": append(" ".utf8)
        case "title", "p":
            guard texts[element] == nil, svgDepth == 0 else { return }
            (open, texts[element]) = (element, [])
        default: break
        }
    }

    private mutating func end(_ element: String) {
        if element == open { open = nil }
        if element == "svg" { svgDepth -= 1 }
    }

    private mutating func append(_ text: some Collection<UInt8>) {
        guard let open, let count = texts[open]?.count else { return }
        texts[open]?.append(contentsOf: text.prefix(Self.textLimit - count))
    }
}
