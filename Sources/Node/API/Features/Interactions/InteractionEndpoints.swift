import FluxCore
import FluxOutgoing
import FluxSecurity
import NIOConcurrencyHelpers

/// Posts signed interactions to the `interactions_endpoint_url` of applications.
struct InteractionEndpoints: Sendable {
    /// The most requests in flight: in all, and for one person's applications. One more fails at once.
    private static let limits = (all: 256, owner: 32)
    /// The most bytes of an answer, files included. Larger files go by a follow-up.
    private static let answerBytes = 2 << 20

    private let outgoing: OutgoingHTTP
    private let running = NIOLockedValueBox<[UserID: Int]>([:])

    init(outgoing: OutgoingHTTP) { self.outgoing = outgoing }

    /// Signs the timestamp and the body with the application's key, or with another.
    func post(_ interaction: JSON, to application: Application, signedBy other: Ed25519PrivateKey? = nil) async throws
        -> OutgoingResponse
    {
        guard let address = application.interactionsEndpointURL.flatMap(WebAddress.init),
            let seed = application.signingKey
        else { throw OutgoingError.failed("the application has no endpoint") }
        let owner = application.ownerID
        try running.withLockedValue { running in
            guard running[owner, default: 0] < Self.limits.owner, running.values.reduce(0, +) < Self.limits.all else {
                throw OutgoingError.failed("too many requests wait for endpoints")
            }
            running[owner, default: 0] += 1
        }
        defer { running.withLockedValue { $0[owner] = $0[owner].flatMap { $0 > 1 ? $0 - 1 : nil } } }
        let body = interaction.encoded()
        let timestamp = String(Timestamp.now().seconds)
        let signature = try (other ?? Ed25519PrivateKey(rawRepresentation: seed)).signature(
            for: Array(timestamp.utf8) + body)
        let headers = [
            ("Content-Type", "application/json"), ("X-Signature-Ed25519", Hexadecimal.encode(signature)),
            ("X-Signature-Timestamp", timestamp),
        ]
        return try await outgoing.send(
            OutgoingRequest(
                .POST, address, headers: headers, body: body, chosenBy: .user,
                timeLimit: .seconds(Interaction.answerSeconds), sizeLimit: Self.answerBytes))
    }

    /// Throws 400/50035 unless the endpoint answers a PING and refuses one with a wrong signature.
    func verify(_ application: Application, pingID: Snowflake) async throws {
        let ping: JSON = [
            "id": JSON(pingID), "application_id": JSON(application.id), "type": 1, "version": 1,
            "token": .string(InteractionToken().text), "app_permissions": "0", "entitlements": [],
            "authorizing_integration_owners": [:],
        ]
        do {
            let response = try await post(ping, to: application)
            guard response.status == 200, (try? JSON.parse(response.body))?["type"] == 1 else {
                throw Self.refusal(
                    "It must answer a PING with 200 and {\"type\": 1}. Its status was \(response.status).")
            }
            guard try await post(ping, to: application, signedBy: .generate()).status >= 400 else {
                throw Self.refusal("It accepts a wrong signature.")
            }
        } catch let error as OutgoingError {
            throw Self.refusal(error.description)
        }
    }

    static func refusal(_ reason: String) -> APIError {
        .form(
            ["interactions_endpoint_url"], code: "APPLICATION_INTERACTIONS_ENDPOINT_URL_INVALID",
            message: "The endpoint could not be verified. \(reason)")
    }
}
