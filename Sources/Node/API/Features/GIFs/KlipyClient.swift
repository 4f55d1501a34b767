import FluxCore
import FluxOutgoing
import Logging
import NIOConcurrencyHelpers

/// Searches KLIPY (docs.klipy.com, "GIF API"). It sends the words of a search and nothing about the person.
///
/// The key is part of each request's path. So neither a path nor a response is ever logged or passed on.
public struct KlipyClient: Sendable {
    /// KLIPY's `content_filter`.
    public enum ContentFilter: String, Sendable, CaseIterable {
        case off, low, medium, high
    }

    static let name = "KLIPY"
    /// Requests in flight. More are refused with 503.
    private static let requestLimit = 32
    private static let cacheTime = Duration.seconds(600)
    private static let failure = APIError(status: 502, code: 0, message: "The GIF provider gave no usable answer.")

    private struct State {
        var requests = 0
        var pages = GenerationCache<GIFPage.Query, GIFPage>(generationLimit: 100)
    }

    private let origin: String
    private let key: String
    private let filter: ContentFilter
    private let http: OutgoingHTTP
    private let logger: Logger
    private let state = NIOLockedValueBox(State())

    public init(at address: WebAddress, key: String, filter: ContentFilter, http: OutgoingHTTP, logger: Logger) {
        origin = address.origin
        self.key = key
        self.filter = filter
        self.http = http
        self.logger = logger
    }

    /// Throws 502 if the provider fails.
    func search(_ query: GIFPage.Query) async throws(APIError) -> GIFPage {
        if let cached = state.withLockedValue({ $0.pages.find(query) }) { return cached }
        let hasRoom = state.withLockedValue { state in
            state.requests += 1
            return state.requests <= Self.requestLimit
        }
        defer { state.withLockedValue { $0.requests -= 1 } }
        guard hasRoom else { throw .serviceUnavailable }
        let page = try await fetch(query)
        state.withLockedValue { $0.pages.insert(page, for: query, lifetime: Self.cacheTime) }
        return page
    }

    private func fetch(_ query: GIFPage.Query) async throws(APIError) -> GIFPage {
        let list = query.text.isEmpty ? "trending?" : "search?q=\(PercentEncoding.encode(query.text))&"
        let options = "page=\(query.page)&per_page=\(GIFPage.size)&content_filter=\(filter.rawValue)"
        guard let address = WebAddress("\(origin)/api/v1/\(PercentEncoding.encode(key))/gifs/\(list)\(options)") else {
            throw report("gifs.api_key is too long")
        }
        let response: OutgoingResponse
        do {
            response = try await http.send(OutgoingRequest(.GET, address, chosenBy: .operator, timeLimit: .seconds(5)))
        } catch { throw report(error.description) }
        guard response.status == 200 else { throw report(Self.reason(status: response.status)) }
        guard let json = try? JSON.parse(response.body), let page = Self.page(of: json, hiding: key) else {
            throw report("the response is no list of GIFs")
        }
        return page
    }

    private static func reason(status: Int) -> String {
        switch status {
        case 429: "status 429: the key's rate limit is reached; if it is a test key, ask KLIPY for production access"
        case 500...: "status \(status): KLIPY has failed; try again later"
        default: "status \(status); is gifs.api_key right?"
        }
    }

    private func report(_ reason: String) -> APIError {
        logger.warning("GIF search failed", metadata: ["reason": "\(reason)"])
        return Self.failure
    }

    /// Reads a response; nil if it is no list. An item is left out if it has no GIF, or repeats the key.
    static func page(of json: JSON, hiding key: String) -> GIFPage? {
        guard let items = json["data"]?["data"]?.arrayValue else { return nil }
        let secrets = [key, PercentEncoding.encode(key)]
        let gifs = items.prefix(GIFPage.size).compactMap(gif).filter { gif in
            ![gif.title, gif.url, gif.preview].contains { text in secrets.contains { text.contains($0) } }
        }
        return GIFPage(gifs: gifs, hasMore: json["data"]?["has_next"] == true)
    }

    private static func gif(_ item: JSON) -> GIFPage.GIF? {
        func file(_ format: String, _ sizes: String...) -> (url: String, width: Int, height: Int)? {
            for size in sizes {
                guard let file = item["file"]?[size]?[format], let url = file["url"]?.stringValue,
                    url.utf8.count <= MessageLimits.address, WebAddress(url) != nil,
                    let width = file["width"]?.intValue, let height = file["height"]?.intValue, width > 0, height > 0
                else { continue }
                return (url, width, height)
            }
            return nil
        }
        guard let full = file("gif", "md", "sm", "hd", "xs") else { return nil }
        let preview = file("webp", "sm", "xs") ?? file("gif", "sm", "xs") ?? full
        return GIFPage.GIF(
            title: String((item["title"]?.stringValue ?? "").unicodeScalars.prefix(100)), url: full.url,
            preview: preview.url, width: full.width, height: full.height)
    }
}
