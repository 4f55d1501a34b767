import FluxCore
import FluxSecurity
import HTTPTypes
import NIOCore

/// One file of the web client, as it is and as its build has packed it.
struct WebFile: Sendable {
    /// One form of the file's bytes.
    struct Form: Sendable {
        /// The content coding, as HTTP calls it; nil for the file as it is.
        let coding: String?
        let bytes: ByteBuffer
        /// Names exactly these bytes.
        let tag: String

        init(coding: String?, bytes: ByteBuffer) {
            self.coding = coding
            self.bytes = bytes
            tag = "\"\(Hexadecimal.encode(Digest.sha256(Array(buffer: bytes))).prefix(32))\""
        }
    }

    /// The suffixes that a build gives compressed files, the smallest form first.
    static let packings: [(suffix: String, coding: String)] = [(".br", "br"), (".gz", "gzip")]

    let type: String
    /// Whether the name changes with the content, so that a browser may keep the file for ever.
    let isHashed: Bool
    /// The packed forms, the smallest first; then the file as it is.
    private let forms: [Form]

    /// The file of a path from the root of the origin, such as `/assets/main-4F2A.js`, with its packed forms; nil if it is not among
    /// the files that were found.
    init?(_ path: String, in found: [String: ByteBuffer]) {
        guard let bytes = found[path] else { return nil }
        type = Self.type(of: path)
        isHashed = path.hasPrefix(WebClient.hashedFiles)
        forms =
            Self.packings.compactMap { packing in
                found[path + packing.suffix].map { Form(coding: packing.coding, bytes: $0) }
            } + [Form(coding: nil, bytes: bytes)]
    }

    /// The file and its packed forms, each under the name that a build gives it.
    func named(_ path: String) -> [(path: String, bytes: ByteBuffer)] {
        forms.map { form in
            (path + (Self.packings.first { $0.coding == form.coding }?.suffix ?? ""), form.bytes)
        }
    }

    /// The page with more elements at the end of its `head`, and without packed forms.
    func adding(toHead html: String) -> WebFile {
        let page = forms.last.map { String(buffer: $0.bytes) } ?? ""
        let bytes = ByteBuffer(string: page.replacing("</head>", with: html + "</head>", maxReplacements: 1))
        return WebFile(WebClient.page, in: [WebClient.page: bytes]) ?? self
    }

    /// Bytes of all forms.
    var size: Int { forms.reduce(0) { $0 + $1.bytes.readableBytes } }

    /// Whether the answer depends on what the client can unpack.
    var isPacked: Bool { forms.count > 1 }

    /// The smallest form that a client takes.
    func form(for fields: HTTPFields) -> Form? {
        forms.first { form in form.coding.map(fields.accepts) ?? true }
    }

    /// Texts are UTF-8, and a browser must not have to guess so.
    private static func type(of path: String) -> String {
        let own = ["webmanifest": "application/manifest+json", "woff2": "font/woff2", "wasm": "application/wasm"]
        let type =
            FileName.extension(of: path).flatMap { own[$0.lowercased()] } ?? MediaType.of(path) ?? MediaType.unknown
        return type.hasPrefix("text/") ? type + "; charset=utf-8" : type
    }
}

extension HTTPFields {
    /// Whether a browser wants to show the answer as a page.
    var acceptsHTML: Bool { self[values: .accept].contains { $0.lowercased().contains("text/html") } }

    /// Whether the client takes a content coding (RFC 9110 12.5.3); only what it names counts.
    func accepts(coding: String) -> Bool { Self.accepts(coding: coding, in: self[values: .acceptEncoding]) }

    static func accepts(coding: String, in values: [String]) -> Bool {
        for item in values.flatMap({ $0.lowercased().split(separator: ",") }) {
            let parts = item.filter { $0 != " " && $0 != "\t" }.split(separator: ";")
            guard let name = parts.first, name == coding else { continue }
            return !parts.dropFirst().contains { $0.hasPrefix("q=") && Double($0.dropFirst(2)) == 0 }
        }
        return false
    }
}
