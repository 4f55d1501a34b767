import FluxCore
import FluxFiles
import FluxOutgoing
import NIOConcurrencyHelpers
import NIOCore
import NIOHTTP1

/// Calls Discord's REST API within its rate limits. The token goes to the API's address only.
package final class DiscordClient: Sendable {
    /// How long a request may wait.
    package enum Patience: Sendable {
        /// A person waits: no retry, and at most 10 s for a rate limit.
        case short
        /// A GET is tried for about a minute, and a rate limit is waited out.
        case long
        /// A rate limit is thrown as `.limited`.
        case nothing
    }

    /// A page of 1,000 members or 100 messages is far below it.
    private static let responseLimit = 32 << 20
    private static let retries = 6
    private static let backoff = Backoff(first: .seconds(1), longest: .seconds(32))

    package let addresses: DiscordAddresses
    private let http: OutgoingHTTP
    private let authorization: String?
    private let patience: Patience
    private let parse: @Sendable ([UInt8]) -> JSON?
    private let rates = NIOLockedValueBox(DiscordRates())
    private let began = ContinuousClock.now

    package init(
        _ addresses: DiscordAddresses, http: OutgoingHTTP, authorization: String?, patience: Patience,
        parse: @escaping @Sendable ([UInt8]) -> JSON? = { try? JSON.parse($0) }
    ) {
        self.parse = parse
        (self.addresses, self.http, self.authorization, self.patience) = (addresses, http, authorization, patience)
    }

    /// A token as people paste it, without the space and the word around it. Nil if it cannot be one.
    package static func token(_ pasted: String) -> String? {
        let words = pasted.split { $0.isWhitespace || !$0.isASCII || "\"'".contains($0) }
        guard let token = words.last, words.count == 1 || words.count == 2 && words[0] == "Bot",
            token.utf8.count <= 256, token.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F })
        else { return nil }
        return String(token)
    }

    package func get(_ path: String) async throws -> JSON { try await send(.GET, path) }

    /// Nil if Discord refuses it, for example without a permission.
    package func getIfAllowed(_ path: String) async throws -> JSON? {
        do { return try await get(path) } catch DiscordError.refused { return .none }
    }

    /// Throws `DiscordError` or `CancellationError`.
    /// - Parameters:
    ///   - path: below the API's address, percent-encoded.
    ///   - files: they make the request a form.
    @discardableResult
    package func send(
        _ method: HTTPMethod, _ path: String, json: JSON? = .none, files: [(name: String, bytes: [UInt8])] = [],
        patience: Patience? = nil
    ) async throws -> JSON {
        let patience = patience ?? self.patience
        let request = try request(method, path, json, files)
        let key = DiscordRates.Key(method: method.rawValue, path: path)
        var failures = 0
        while true {
            var reason: String
            do {
                let (response, body) = try await sendOnce(request, key, patience)
                if response.status == 429 { continue }
                if let result = Self.result(response, body) { return try result.get() }
                reason = "Its status is \(response.status)."
            } catch let error as OutgoingError {
                try Task.checkCancellation()
                reason = error.description
            }
            failures += 1
            guard method == .GET, patience == .long, failures <= Self.retries else {
                throw DiscordError.unreachable(reason)
            }
            try await Task.sleep(for: Self.backoff.delay(after: failures))
        }
    }

    /// Downloads a file without the token. Throws `.refused` if it is gone or too large, and `StorageError.full`.
    package func download(_ url: String, limit: Int, into spool: UploadSpool) async throws -> UploadedContent {
        guard let address = WebAddress(url) else {
            throw DiscordError.refused(status: 404, code: 0, message: "no web address")
        }
        let request = OutgoingRequest(
            .GET, address, chosenBy: addresses.isOwn(address) ? .operator : .user, timeLimit: .seconds(900),
            sizeLimit: limit)
        var failures = 0
        while true {
            var reason: String
            do {
                let (status, content) = try await http.fetch(request, into: spool)
                if let content { return content }
                reason = "Its status is \(status)."
                if status < 500, status != 408, status != 429 {
                    throw DiscordError.refused(status: status, code: 0, message: "its status is \(status)")
                }
            } catch OutgoingError.tooLarge, OutgoingError.privateAddress {
                throw DiscordError.refused(status: 413, code: 0, message: "it is too large, or in a private network")
            } catch let error as OutgoingError {
                try Task.checkCancellation()
                reason = error.description
                // Another site may be gone for good, and thousands of messages may name it.
                if failures > 0, !isOfDiscord(url) { throw DiscordError.unreachable(reason) }
            }
            failures += 1
            guard failures <= Self.retries / 2 else { throw DiscordError.unreachable(reason) }
            try await Task.sleep(for: Self.backoff.delay(after: failures))
        }
    }

    /// The seconds that a page of one channel's messages takes at least, by its rate limit.
    package var secondsPerPage: Double {
        let key = DiscordRates.Key(method: "GET", path: "/channels/0/messages")
        return Double(rates.withLockedValue { $0.interval(of: key) }) / 1_000
    }

    /// Whether a file is on Discord's own servers.
    package func isOfDiscord(_ url: String) -> Bool {
        addresses.isAttachment(url) || WebAddress(url).map(addresses.isOwn) == true
    }

    private var now: Int64 { Int64((.now - began) / .milliseconds(1)) }

    private func sendOnce(_ request: OutgoingRequest, _ key: DiscordRates.Key, _ patience: Patience) async throws
        -> (OutgoingResponse, JSON)
    {
        let turn = try await take(key, patience)
        var reading = DiscordRates.Reading()
        defer { rates.withLockedValue { $0.end(key, with: reading, at: now) } }
        while let time = rates.withLockedValue({ $0.delay(of: turn, at: now) }) {
            // A global pause may have begun since the request was taken.
            let wait = Duration.milliseconds(time - now)
            guard wait <= .seconds(10) || patience == .long else { throw DiscordError.limited(wait) }
            try await Task.sleep(for: wait)
        }
        let response = try await http.send(request)
        let body = parse(response.body) ?? .null
        reading = Self.reading(response, body)
        return (response, body)
    }

    private func take(_ key: DiscordRates.Key, _ patience: Patience) async throws -> DiscordRates.Turn {
        while true {
            var wait = Duration.zero
            let turn = rates.withLockedValue { rates -> DiscordRates.Turn? in
                let now = self.now
                guard let time = rates.delay(of: key, at: now) else { return rates.take(key, at: now) }
                wait = .milliseconds(time - now)
                return nil
            }
            if let turn { return turn }
            guard patience == .long || patience == .short && wait <= .seconds(10) else {
                throw DiscordError.limited(wait)
            }
            try await Task.sleep(for: wait)
        }
    }

    private func request(_ method: HTTPMethod, _ path: String, _ json: JSON?, _ files: [(name: String, bytes: [UInt8])])
        throws(DiscordError) -> OutgoingRequest
    {
        guard let address = WebAddress(addresses.api.url + path) else {
            throw .refused(status: 400, code: 0, message: "a bad path")
        }
        var headers = [("User-Agent", "DiscordBot (Flux, 1)")]
        if let authorization { headers.append(("Authorization", authorization)) }
        var body = json?.encoded() ?? []
        if files.isEmpty {
            if json != .none { headers.append(("Content-Type", "application/json")) }
        } else {
            // The names stand in the JSON, so no text of a stranger goes into a header.
            let boundary = "flux\(UInt64.random(in: 0 ... .max))\(UInt64.random(in: 0 ... .max))"
            func part(_ disposition: String, _ bytes: [UInt8]) -> [UInt8] {
                Array("--\(boundary)\r\nContent-Disposition: form-data; \(disposition)\r\n\r\n".utf8) + bytes + [
                    13, 10,
                ]
            }
            body = part("name=\"payload_json\"\r\nContent-Type: application/json", body)
            for (index, file) in files.enumerated() {
                body += part("name=\"files[\(index)]\"; filename=\"\(PercentEncoding.encode(file.name))\"", file.bytes)
            }
            body += "--\(boundary)--\r\n".utf8
            headers.append(("Content-Type", "multipart/form-data; boundary=\(boundary)"))
        }
        return OutgoingRequest(
            method, address, headers: headers, body: body, chosenBy: .operator,
            timeLimit: .seconds(files.isEmpty ? 20 : 120),
            sizeLimit: Self.responseLimit)
    }

    /// Nil for a fault of Discord's.
    private static func result(_ response: OutgoingResponse, _ body: JSON) -> Result<JSON, DiscordError>? {
        let code = body["code"]?.intValue ?? 0
        switch response.status {
        case 200..<300: return body.isNull && !response.body.isEmpty ? nil : .success(body)
        case 401 where code == 0: return .failure(.wrongToken)
        case 400..<500:
            let message = String((body["message"]?.stringValue ?? "no reason").prefix(200))
            return .failure(.refused(status: response.status, code: code, message: message))
        default: return nil
        }
    }

    private static func reading(_ response: OutgoingResponse, _ body: JSON) -> DiscordRates.Reading {
        // One more, because `now` rounds down.
        func milliseconds(_ seconds: Double?) -> Int64? {
            seconds.flatMap { $0.isFinite ? Int64((min(max(0, $0), 86_400) * 1_000).rounded(.up)) + 1 : nil }
        }
        func number(_ name: String) -> Double? { response.headers.first(name: name).flatMap(Double.init) }
        var reading = DiscordRates.Reading(
            bucket: response.headers.first(name: "X-RateLimit-Bucket").map { String($0.prefix(64)) },
            remaining: response.headers.first(name: "X-RateLimit-Remaining").flatMap { Int($0) },
            resetAfter: milliseconds(number("X-RateLimit-Reset-After")),
            limit: response.headers.first(name: "X-RateLimit-Limit").flatMap { Int($0) })
        guard response.status == 429 else { return reading }
        reading.retryAfter = max(50, milliseconds(body["retry_after"]?.doubleValue ?? number("Retry-After")) ?? 60_000)
        // Without a body it is the ban of the address.
        reading.isGlobal = body["global"] == true || body["retry_after"] == .none
        return reading
    }
}
