/// What a URL leads to, after its redirects.
struct Download: Sendable {
    /// The address that answered.
    var address: WebAddress
    /// From `Content-Type`, in lower case and without parameters; empty if there is none.
    var mediaType: String
    var charset: String?
    var body: [UInt8]
}

/// How much of a response's body is read.
enum BodyLimit: Sendable {
    /// All of it. One of more bytes fails with `tooLarge`.
    case whole(atMost: Int)
    /// At most so many bytes from its start.
    case prefix(Int)
}

extension OutgoingHTTP {
    private static let redirects = 5
    private static let redirectStatuses: Set = [301, 302, 303, 307, 308]

    /// GETs an address that a user gave. Each redirect is a request of its own, so each passes the guard against private addresses.
    ///
    /// Any final status but 200 fails.
    /// - Parameters:
    ///   - headers: every host on the way gets them, so they hold no secret.
    ///   - timeLimit: for all requests together.
    ///   - limit: chosen by the media type, before the body is read.
    func download(
        _ first: WebAddress, headers: [(String, String)] = [], timeLimit: Duration,
        limit: (_ mediaType: String) -> BodyLimit
    ) async throws(OutgoingError) -> Download {
        let deadline = ContinuousClock.now + timeLimit
        var address = first
        for _ in 0...Self.redirects {
            guard deadline > .now else { throw .timedOut }
            let request = OutgoingRequest(
                .GET, address, headers: headers + [("Accept-Encoding", "identity")], chosenBy: .user,
                timeLimit: deadline - .now)
            let response = try await send(request) { $0.status == 200 ? limit($0.contentType.value) : .prefix(0) }
            if response.status == 200 {
                let type = response.contentType
                return Download(address: address, mediaType: type.value, charset: type["charset"], body: response.body)
            }
            guard Self.redirectStatuses.contains(response.status) else {
                throw .failed("the status is \(response.status)")
            }
            guard let next = response.headers.first(name: "Location").flatMap(address.resolving) else {
                throw .failed("a redirect leads to no web address")
            }
            address = next
        }
        throw .failed("there are more than \(Self.redirects) redirects")
    }
}

extension OutgoingResponse {
    fileprivate var contentType: HeaderParameters {
        HeaderParameters((headers.first(name: "Content-Type") ?? "")[...].unicodeScalars)
    }
}
