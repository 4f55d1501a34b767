/// What a URL leads to, after its redirects.
package struct Download: Sendable {
    /// The address that answered.
    package var address: WebAddress
    /// From `Content-Type`, in lower case and without parameters; empty if there is none.
    package var mediaType: String
    package var charset: String?
    /// Unpacked, if it was sent compressed.
    package var body: [UInt8]
    /// Whether the body has reached the limit of a prefix, so that more may follow.
    package var isCut: Bool
    /// For a download that continues this one.
    package var redirects: Redirects

    package init(
        address: WebAddress, mediaType: String, charset: String? = nil, body: [UInt8], isCut: Bool = false,
        redirects: Redirects = Redirects()
    ) {
        self.address = address
        self.mediaType = mediaType
        self.charset = charset
        self.body = body
        self.isCut = isCut
        self.redirects = redirects
    }
}

/// How much of a response's body is read. In a download it holds both as sent and unpacked.
package enum BodyLimit: Sendable {
    /// All of it. One of more bytes fails with `tooLarge`.
    case whole(atMost: Int)
    /// At most so many bytes from its start.
    case prefix(Int)
}

extension OutgoingHTTP {
    private static let redirectStatuses: Set = [301, 302, 303, 307, 308]

    /// GETs an address that a user gave. Each redirect is a request of its own, so each passes the guard against private addresses.
    ///
    /// Any final status but 200 fails.
    /// - Parameters:
    ///   - headers: every host on the way gets them, so they hold no secret.
    ///   - earlier: those that have led to this address.
    ///   - timeLimit: for all requests together.
    ///   - limit: chosen by the media type, before the body is read.
    package func download(
        _ first: WebAddress, headers: [(String, String)] = [], after earlier: Redirects = Redirects(),
        timeLimit: Duration, limit: (_ mediaType: String) -> BodyLimit
    ) async throws(OutgoingError) -> Download {
        let deadline = ContinuousClock.now + timeLimit
        var (address, redirects) = (first, earlier)
        while true {
            guard deadline > .now else { throw .timedOut }
            var request = OutgoingRequest(
                .GET, address, headers: headers + [("Accept-Encoding", "identity")], chosenBy: .user,
                timeLimit: deadline - .now)
            if let cookies = redirects.cookieField(for: address) { request.headers.append(("Cookie", cookies)) }
            let response = try await send(request) { $0.status == 200 ? limit($0.contentType.value) : .prefix(0) }
            redirects.store(response.headers["Set-Cookie"], from: address)
            if response.status == 200 {
                let type = response.contentType
                let (body, isCut) = try response.unpacked(within: limit(type.value))
                return Download(
                    address: address, mediaType: type.value, charset: type["charset"], body: body, isCut: isCut,
                    redirects: redirects)
            }
            guard Self.redirectStatuses.contains(response.status) else {
                throw .failed("the status is \(response.status)")
            }
            guard let next = response.headers.first(name: "Location").flatMap(address.resolving) else {
                throw .failed("a redirect leads to no web address")
            }
            try redirects.follow()
            address = next
        }
    }
}

extension OutgoingResponse {
    /// The unpacked body, read in the encoding that its header or its XML declaration names.
    package func text(within limit: BodyLimit) throws(OutgoingError) -> (text: String, isCut: Bool) {
        guard !body.isEmpty else { return ("", false) }
        let (bytes, isCut) = try unpacked(within: limit)
        let start = String(decoding: bytes.prefix(100), as: UTF8.self)
        let declared =
            contentType["charset"].flatMap(Charset.init(header:))
            ?? start.prefixMatch(of: /<\?xml[^>]*encoding=["']([\w-]+)/).flatMap { Charset(String($0.1)) }
        return (Charset.text(of: bytes, declared: declared), isCut)
    }

    fileprivate var contentType: HeaderParameters {
        HeaderParameters((headers.first(name: "Content-Type") ?? "")[...].unicodeScalars)
    }

    /// A bucket sends a file as it was uploaded, whatever `Accept-Encoding` says.
    fileprivate func unpacked(within limit: BodyLimit) throws(OutgoingError) -> (body: [UInt8], isCut: Bool) {
        let codings = headers[canonicalForm: "Content-Encoding"]
        switch limit {
        case .prefix(let count):
            let bytes = try ContentCoding.unpack(body, codings: codings, limit: count).bytes
            return (bytes, max(bytes.count, body.count) == count)
        case .whole(let most):
            let (bytes, isWhole) = try ContentCoding.unpack(body, codings: codings, limit: most)
            if isWhole { return (bytes, false) }
            throw bytes.count == most ? .tooLarge(most) : .failed("the compressed body is damaged")
        }
    }
}
