import FluxCore
import FluxSecurity
import FluxStore

/// Encrypts a payload for a device and posts it to the device's push service (RFC 8030).
public actor WebPushClient {
    /// The end of one try.
    enum Outcome: Equatable {
        case sent
        /// The person has read the message, may not read it, or wants quiet.
        case unwanted
        /// The person is at another device, and may read it there.
        case held
        /// The push service has forgotten the subscription.
        case gone
        case refused(String)
        /// Another try may work, after so many seconds or more.
        case failed(String, backoff: Int64 = 0)
    }

    let subscriptions: PushSubscriptions
    private let http: OutgoingHTTP
    private let contact: String
    private var knownKey: P256PrivateKey?
    /// By push service.
    private var authorizations = GenerationCache<String, (text: String, renewal: Timestamp)>(generationLimit: 128)

    /// - Parameter contact: the server's public origin, where a push service finds its operator.
    public init(_ database: Database, http: OutgoingHTTP, contact: String) {
        subscriptions = PushSubscriptions(database)
        self.http = http
        self.contact = contact
    }

    /// The cluster's key, which is made at its first use.
    func key() async throws -> P256PrivateKey {
        if let knownKey { return knownKey }
        let key = try P256PrivateKey(pem: await subscriptions.serverKey(proposing: P256PrivateKey().pem()))
        knownKey = key
        return key
    }

    /// Sends a payload, and removes a subscription that is gone.
    /// - Parameter topic: a waiting message of the same topic is replaced. The service sees only a keyed hash of it.
    func send(_ payload: JSON, topic: String, to device: PushSubscription, of login: LoginID) async throws -> Outcome {
        guard let address = WebAddress(device.endpoint) else { return .refused("the endpoint is no URL") }
        let body = try WebPush.encrypt(
            payload.encoded(), for: P256PublicKey(point: device.publicKey), authSecret: device.authSecret)
        let hidden = Base64URL.encode(HMAC.sha256(key: device.authSecret, message: topic.utf8).prefix(24))
        let headers = [
            ("Authorization", try await authorization(for: address.origin)), ("Content-Encoding", "aes128gcm"),
            ("Content-Type", "application/octet-stream"), ("TTL", "86400"), ("Urgency", "high"), ("Topic", hidden),
        ]
        let response: OutgoingResponse
        do throws(OutgoingError) {
            response = try await http.send(
                OutgoingRequest(.POST, address, headers: headers, body: body, chosenBy: .user, sizeLimit: 64 << 10))
        } catch {
            switch error {
            case .privateAddress, .tooLarge: return .refused("\(error)")
            case .timedOut, .failed: return .failed("\(error)")
            }
        }
        let reason = "the push service answered \(response.status)"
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

    /// One token serves for hours, so that a push service can remember that it has checked it.
    private func authorization(for audience: String) async throws -> String {
        let (key, now) = (try await key(), Timestamp.now())
        if let known = authorizations.find(audience), now < known.renewal { return known.text }
        let text = try WebPush.authorization(
            by: key, audience: audience, contact: contact, until: now.adding(seconds: 12 * 3_600))
        authorizations.insert((text, now.adding(seconds: 6 * 3_600)), for: audience)
        return text
    }
}
