import FluxCore
import FluxOutgoing
import FluxSecurity
import FluxStore
import Logging
import Metrics

/// Encrypts a payload for a device and posts it to the device's push service (RFC 8030).
public actor WebPushClient {
    /// The end of one try.
    enum Outcome: Equatable {
        case sent
        /// The person has read the message, may not read it, or wants quiet.
        case unwanted
        /// The person may yet read it elsewhere, or the push service has too many open requests.
        case held(seconds: Int64)
        /// The push service has forgotten the subscription.
        case gone
        case refused(String)
        /// Another try may work, after so many seconds or more.
        case failed(String, backoff: Int64 = 0)

        static let busy = failed("the push service has not answered earlier requests")
    }

    let subscriptions: PushSubscriptions
    private let http: OutgoingHTTP
    private let contact: String
    private let logger: Logger
    /// The push services whose failure was logged in the current minute.
    private var logged: (minute: Int, services: Set<String>) = (0, [])
    private var limits = PushLimits()
    private var knownKey: P256PrivateKey?
    /// By push service.
    private var authorizations = GenerationCache<String, String>(generationLimit: 128)

    /// - Parameter contact: a mailto: or https: URL, where a push service finds the operator.
    public init(_ database: Database, http: OutgoingHTTP, contact: String, logger: Logger) {
        subscriptions = PushSubscriptions(database)
        self.http = http
        self.contact = contact
        self.logger = logger
    }

    /// The cluster's key, which is made at its first use.
    func key() async throws -> P256PrivateKey {
        if let knownKey { return knownKey }
        let key = try P256PrivateKey(pem: await subscriptions.serverKey(proposing: P256PrivateKey().pem()))
        knownKey = key
        return key
    }

    static func count(_ outcome: String, _ number: Int = 1) {
        Counter(label: "flux_pushes_total", dimensions: [("outcome", outcome)]).increment(by: number)
    }

    /// Makes a try, and logs and counts its outcome.
    nonisolated func record(for user: UserID, _ attempt: @Sendable () async throws -> Outcome) async -> Outcome {
        let outcome: Outcome
        do { outcome = try await unlessHidden(attempt) ?? .unwanted } catch { outcome = .failed("\(error)") }
        logger.debug("push", metadata: ["user": "\(user)", "outcome": "\(outcome)"])
        switch outcome {
        case .sent: Self.count("sent")
        case .unwanted: Self.count("unwanted")
        case .gone: Self.count("gone")
        case .refused: Self.count("refused")
        case .held: Self.count("held")
        case .failed: Self.count("failed")
        }
        return outcome
    }

    /// Whether `send` would make a request now, and not return `busy`.
    func hasRoom(for device: PushSubscription, of login: LoginID, isBulk: Bool) -> Bool {
        limits.hasRoom(for: .init(service: WebAddress(device.endpoint)?.origin ?? "", login: login, isBulk: isBulk))
    }

    /// Sends a payload, and removes a subscription that is gone.
    /// - Parameters:
    ///   - topic: a waiting message of the same topic is replaced. The service sees only a keyed hash of it.
    ///   - seconds: how long the service keeps it for a device that is offline; nil for a day.
    func send(
        _ payload: JSON, topic: String, keptFor seconds: Int64? = nil, to device: PushSubscription, of login: LoginID,
        isBulk: Bool = false
    ) async throws -> Outcome {
        guard let address = WebAddress(device.endpoint) else { return .refused("the endpoint is no URL") }
        let counted = PushLimits.Request(service: address.origin, login: login, isBulk: isBulk)
        guard limits.begin(counted) else { return .busy }
        defer { limits.end(counted) }
        let body = try WebPush.encrypt(
            payload.encoded(), for: P256PublicKey(point: device.publicKey), authSecret: device.authSecret)
        let hidden = Base64URL.encode(HMAC.sha256(key: device.authSecret, message: topic.utf8).prefix(24))
        let headers = [
            ("Authorization", try await authorization(for: address.origin)), ("Content-Encoding", "aes128gcm"),
            ("Content-Type", "application/octet-stream"), ("TTL", String(seconds ?? 86_400)), ("Urgency", "high"),
            ("Topic", hidden),
        ]
        var request = OutgoingRequest(
            .POST, address, headers: headers, body: body, chosenBy: .user, sizeLimit: 64 << 10)
        // A repeated push replaces the first, so it may reuse a connection.
        request.isIdempotent = true
        let response: OutgoingResponse
        do throws(OutgoingError) {
            response = try await http.send(request)
        } catch {
            warn("\(error)", of: address)
            switch error {
            case .privateAddress, .tooLarge: return .refused("\(error)")
            case .timedOut, .failed: return .failed("\(error)")
            }
        }
        let reason = "the push service answered \(response.status)"
        if response.status >= 300, ![404, 410].contains(response.status) {
            // Only the log gets the body: a person must not read what an address of their choice answers.
            let sent = headers[0].1.split { " ,=".contains($0) } + address.target.split { "/?&=".contains($0) }
            var words = String(decoding: response.body.prefix(4_096), as: UTF8.self)
            for secret in sent where secret.count >= 12 { words = words.replacing(secret, with: "***") }
            warn("\(reason) \(String(words.unicodeScalars.prefix(200)))", of: address)
        }
        switch response.status {
        case 200..<300: return .sent
        case 404, 410:
            try await subscriptions.remove(of: login, endpoint: device.endpoint)
            return .gone
        case 429, 500...:
            return .failed(
                reason, backoff: min(3_600, response.headers["retry-after"].first.flatMap { Int64($0) } ?? 0))
        default: return .refused(reason)
        }
    }

    /// Logs one failure a minute for each of at most 16 services, because people choose the addresses.
    private func warn(_ reason: String, of address: WebAddress) {
        let minute = Int(Timestamp.now().seconds / 60)
        if logged.minute != minute { logged = (minute, []) }
        guard logged.services.count < 16, logged.services.insert(address.origin).inserted else { return }
        logger.warning("a push was not sent: \(reason)", metadata: ["service": "\(address.origin)"])
    }

    /// One token serves for hours, so that a push service can remember that it has checked it.
    private func authorization(for audience: String) async throws -> String {
        let (key, now) = (try await key(), Timestamp.now())
        if let known = authorizations.find(audience) { return known }
        let text = try WebPush.authorization(
            by: key, audience: audience, contact: contact, until: now.adding(seconds: 12 * 3_600))
        authorizations.insert(text, for: audience, lifetime: .seconds(6 * 3_600))
        return text
    }
}
