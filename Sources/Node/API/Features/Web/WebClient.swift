import FluxCore
import FluxSecurity
import HTTPTypes
import Hummingbird

/// The web client as a node serves it: the files of its build, in memory, at the root of the origin.
///
/// An address of the client, such as `/channels/@me`, is no file: it is answered with the page, whose script reads the
/// address. Files below `/assets/` have a hash of their content in their names, so browsers keep them for ever, and one that is
/// missing is 404, never the page, which would be taken for a script. Everything else is asked for again each time.
public struct WebClient: Sendable {
    /// Where a build puts the files whose names hold a hash of their content.
    static let hashedFiles = "/assets/"
    static let page = "/index.html"
    /// Where Flux Talk Key (`web/talk-key`) listens on a person's own machine.
    private static let talkKey = "http://127.0.0.1:17402"
    /// The first segments of the client's own addresses; the first is that of `/`.
    private static let addresses: Set<Substring> = [
        "", "login", "register", "channels", "invite", "settings", "friends", "scheduled", "move", "proof", "template",
        "inbox",
    ]

    var files: [String: WebFile]
    /// Where hashed files of other versions are found; nil: nowhere.
    public var archive: WebArchive?
    /// Describes invites in their pages; nil: they get the plain page.
    public var invites: InviteTags?
    private let protection: HTTPFields
    private let pageProtection: HTTPFields

    /// Makes the client that a node serves; without files it says that there is none.
    /// - Parameter publicOrigin: the origin by which clients reach the server, such as `https://chat.example`.
    init(files: [String: WebFile], publicOrigin: String) {
        self.files = files
        protection = Self.protection(publicOrigin: publicOrigin, allowsWebAssembly: false)
        // Noise suppression runs in an audio worklet, which has the policy of its page.
        pageProtection = Self.protection(
            publicOrigin: publicOrigin, allowsWebAssembly: files.keys.contains { $0.hasSuffix(".wasm") })
    }

    /// Whether there is a client.
    public var isThere: Bool { files[Self.page] != nil }

    /// The address of its typeface.
    public var fontPath: String? {
        files.keys.first { $0.hasPrefix(Self.hashedFiles + "text-") && $0.hasSuffix(".woff2") }
    }

    /// The main script and stylesheet that the page names. Their hashes tell one build from another.
    var entryFiles: [String] {
        guard let page = files[Self.page]?.form(for: [:]) else { return [] }
        let named = String(buffer: page.bytes).split(separator: "\"").filter { $0.hasPrefix(Self.hashedFiles) }
        return [".js", ".css"].compactMap { suffix in named.first { $0.hasSuffix(suffix) }.map(String.init) }
    }

    /// Whether the operator has put a `robots.txt` among its files, which goes before the node's own.
    func overrides(_ path: String) -> Bool { path == "/robots.txt" && files[path] != nil }

    /// Answers GET or HEAD of a path that no route of the API has.
    func answer(to request: HTTPRequest) async throws -> APIResponse {
        let path = String((request.path ?? "/").prefix { $0 != "?" })
        let isHashed = path.hasPrefix(Self.hashedFiles)
        var file = files[path]
        if file == nil, isHashed { file = try await archive?.file(at: path) }
        if let file { return answer(to: request, with: file) }
        if let answer = answerOfManual(to: request, at: path) { return answer }
        guard !isHashed, Self.isAddress(path, request.headerFields) else {
            var missing = APIResponse.refusal(.notFound)
            // The next version of the client may bring it.
            missing.headers[.cacheControl] = "no-store"
            return missing
        }
        guard let page = files[Self.page] else { return Self.absent }
        guard let tags = await invites?.html(for: path) else { return answer(to: request, with: page) }
        return answer(to: request, with: page.adding(toHead: tags))
    }

    private func answer(to request: HTTPRequest, with file: WebFile) -> APIResponse {
        guard let form = file.form(for: request.headerFields) else { return .refusal(.notFound) }
        var headers = file.type.hasPrefix("text/html") ? pageProtection : protection
        headers[.eTag] = form.tag
        headers[.cacheControl] = file.isHashed ? "public, max-age=31536000, immutable" : "no-cache"
        if file.isPacked { headers[.vary] = "Accept-Encoding" }
        if request.headerFields.hasCopy(tagged: form.tag) { return APIResponse(status: 304, headers: headers) }
        headers[.contentType] = file.type
        headers[.contentEncoding] = form.coding
        return APIResponse(status: 200, headers: headers, body: ResponseBody(byteBuffer: form.bytes))
    }

    /// Answers a path of the manual that is no file. Nil for other paths, and without a manual, which only packages have.
    private func answerOfManual(to request: HTTPRequest, at path: String) -> APIResponse? {
        let folder = path.hasSuffix("/") ? path : path + "/"
        guard folder.hasPrefix("/help/"), let notFound = files["/help/404.html"] else { return nil }
        let index = folder + "index.html"
        if files[index] != nil { return APIResponse(status: 302, headers: [.location: index]) }
        // Otherwise the answer might have no body.
        var unconditional = request
        unconditional.headerFields[.ifNoneMatch] = nil
        var response = answer(to: unconditional, with: notFound)
        response.status = 404
        return response
    }

    /// Whether a path is the client's to read: one of its own addresses, or any that a browser wants to show as a page.
    private static func isAddress(_ path: String, _ fields: HTTPFields) -> Bool {
        addresses.contains(path.dropFirst().prefix { $0 != "/" }) || fields.acceptsHTML
    }

    private static let absent = APIResponse(
        status: 200, headers: [.contentType: "text/plain; charset=utf-8", .cacheControl: "no-store"],
        body: ResponseBody(
            byteBuffer: ByteBuffer(
                string: "This Flux server works, but has no web client: build one with web/build, or set "
                    + "web.directory, and start the server again.\n")))

    /// Returns the headers that keep foreign content from acting in the client's name: only its own files run, nothing is run that is text,
    /// no other page may frame it or hold on to its window.
    ///
    /// `'self'` is the origin by which the page was loaded. Files and the gateway carry the public one, which is another where
    /// somebody opened `localhost` instead of `127.0.0.1`; and not every browser takes `'self'` for WebSockets, too.
    private static func protection(publicOrigin: String, allowsWebAssembly: Bool) -> HTTPFields {
        let origin = PublicOrigin(url: publicOrigin).text
        let gateway = "ws" + origin.dropFirst("http".count)
        let scripts = allowsWebAssembly ? "'self' 'wasm-unsafe-eval'" : "'self'"
        return [
            .contentSecurityPolicy: [
                "default-src 'none'", "script-src \(scripts)", "style-src 'self'", "font-src 'self'",
                "img-src 'self' \(origin) blob: data:", "media-src 'self' \(origin) blob:",
                "connect-src 'self' \(origin) \(gateway) \(talkKey)", "worker-src 'self'", "manifest-src 'self'",
                "base-uri 'none'", "form-action 'none'", "frame-ancestors 'none'",
                "require-trusted-types-for 'script'", "trusted-types worker",
            ].joined(separator: "; "),
            .contentTypeOptions: "nosniff",
            // Not `no-referrer`: with it some of our own requests would have the origin `null`, which may not write.
            .referrerPolicy: "same-origin",
            .crossOriginOpenerPolicy: "same-origin",
            // Voice and video need the first three.
            .permissionsPolicy: "camera=(self), microphone=(self), display-capture=(self), geolocation=(), payment=()",
        ]
    }
}
