import FluxCore
import FluxOutgoing
import FluxSecurity
import Foundation

/// The operator's OpenID Connect provider, used by the authorization code flow with PKCE.
public struct OpenIDProvider: Sendable {
    /// The keys below `auth.oidc`.
    public struct Settings: Sendable {
        let issuer: String
        let clientID: String
        let clientSecret: String?
        let name: String
        let admitsAll: Bool

        /// - Parameter admitsAll: whether its people may register whatever `auth.registration` says.
        public init(issuer: String, clientID: String, clientSecret: String?, name: String, admitsAll: Bool) {
            self.issuer = issuer
            self.clientID = clientID
            self.clientSecret = clientSecret
            self.name = name
            self.admitsAll = admitsAll
        }
    }

    let settings: Settings
    private let redirectURI: String
    private let http: OutgoingHTTP

    /// Asks the provider nothing yet, so that a node starts while it is down.
    public init(_ settings: Settings, origin: PublicOrigin, http: OutgoingHTTP) {
        self.settings = settings
        self.http = http
        redirectURI = origin.text + "/login/oidc"
    }

    /// The address, if answers from there can be believed: it has TLS or is on this machine.
    public static func trustedAddress(_ text: String) -> WebAddress? {
        guard let address = WebAddress(text),
            address.isSecure || address.host == "localhost" || ClientAddress(address.host)?.isLoopback == true
        else { return nil }
        return address
    }

    /// The address at which the browser signs in.
    func authorizationURL(for flow: OpenIDFlow) async throws(OpenIDFailure) -> String {
        guard let endpoint = try await discover()["authorization_endpoint"]?.stringValue,
            Self.trustedAddress(endpoint) != nil
        else { throw OpenIDFailure("its authorization_endpoint is missing or lacks TLS") }
        let query = Self.form([
            "response_type": "code", "scope": "openid profile", "client_id": settings.clientID,
            "redirect_uri": redirectURI, "state": flow.state, "nonce": flow.nonce, "code_challenge": flow.challenge,
            "code_challenge_method": "S256",
        ])
        return endpoint + (endpoint.contains("?") ? "&" : "?") + query
    }

    /// Exchanges the code that the browser has brought back.
    func redeem(_ code: String, of flow: OpenIDFlow, at now: Timestamp) async throws(OpenIDFailure) -> IdentityToken {
        let metadata = try await discover()
        let answer = try await exchange(code, of: flow, metadata)
        var token = try IdentityToken(
            answer["id_token"]?.stringValue ?? "", issuer: settings.issuer, clientID: settings.clientID,
            nonce: flow.nonce, at: now)
        // Some providers tell names only there. The subjects must match (OpenID Connect Core 5.3.2).
        if token.name.isEmpty, let claims = await userInfo(answer, metadata),
            claims["sub"]?.stringValue == token.subject
        {
            token.name = IdentityToken.suggestedName(in: claims)
        }
        return token
    }

    /// Runs discovery, and offers a made-up code to learn whether the provider refuses the client or only the code.
    package func check() async throws {
        let flow = OpenIDFlow.signIn()
        _ = try await authorizationURL(for: flow)
        let metadata = try await discover()
        do throws(OpenIDFailure) {
            _ = try await exchange(SecureRandom.text(byteCount: 24), of: flow, metadata)
        } catch {
            if error.refusesClient || ![400, 401, 403].contains(error.status ?? 0) { throw error }
        }
    }

    private func exchange(_ code: String, of flow: OpenIDFlow, _ metadata: JSON) async throws(OpenIDFailure) -> JSON {
        guard let endpoint = metadata["token_endpoint"]?.stringValue.flatMap(Self.trustedAddress) else {
            throw OpenIDFailure("its token_endpoint is missing or lacks TLS")
        }
        func post(usingBasic: Bool) async throws(OpenIDFailure) -> JSON {
            var headers = [("Content-Type", "application/x-www-form-urlencoded"), ("Accept", "application/json")]
            var fields = [
                "grant_type": "authorization_code", "code": code, "redirect_uri": redirectURI,
                "code_verifier": flow.verifier,
            ]
            let secret = settings.clientSecret ?? ""
            // RFC 6749 2.3.1: both parts are form-encoded first.
            let pair = [settings.clientID, secret].map(PercentEncoding.encode).joined(separator: ":")
            let basic = Data(pair.utf8).base64EncodedString()
            if usingBasic {
                headers.append(("Authorization", "Basic " + basic))
            } else {
                fields["client_id"] = settings.clientID
                fields["client_secret"] = settings.clientSecret
            }
            return try await ask(
                "the token endpoint",
                OutgoingRequest(
                    .POST, endpoint, headers: headers, body: Array(Self.form(fields).utf8), chosenBy: .operator),
                hiding: [basic, secret, PercentEncoding.encode(secret), flow.verifier, code])
        }
        let methods: [JSON] = metadata["token_endpoint_auth_methods_supported"]?.arrayValue ?? ["client_secret_basic"]
        if settings.clientSecret != nil, methods.contains("client_secret_basic") {
            do throws(OpenIDFailure) { return try await post(usingBasic: true) } catch {
                // A provider lists all its methods, but may allow each client only one.
                guard error.refusesClient, methods.contains("client_secret_post") else { throw error }
            }
        }
        return try await post(usingBasic: false)
    }

    /// Nil on any failure, because a sign-in does not depend on it.
    private func userInfo(_ tokens: JSON, _ metadata: JSON) async -> JSON? {
        guard let endpoint = metadata["userinfo_endpoint"]?.stringValue.flatMap(Self.trustedAddress),
            let token = tokens["access_token"]?.stringValue, token.utf8.allSatisfy({ $0 > 32 && $0 < 127 })
        else { return nil }
        let headers = [("Authorization", "Bearer " + token), ("Accept", "application/json")]
        return try? await ask("userinfo", OutgoingRequest(.GET, endpoint, headers: headers, chosenBy: .operator))
    }

    /// Reads the provider's metadata. Sign-ins are rare, so there is no cache that could go stale.
    private func discover() async throws(OpenIDFailure) -> JSON {
        let base = settings.issuer.hasSuffix("/") ? settings.issuer : settings.issuer + "/"
        guard let address = Self.trustedAddress(base + ".well-known/openid-configuration") else {
            throw OpenIDFailure("auth.oidc.issuer is no https:// URL")
        }
        let metadata = try await ask("discovery", OutgoingRequest(.GET, address, chosenBy: .operator))
        let issuer = metadata["issuer"]?.stringValue ?? ""
        guard issuer == settings.issuer else {
            throw OpenIDFailure("it calls itself \"\(issuer.prefix(200))\"; auth.oidc.issuer must match exactly")
        }
        return metadata
    }

    /// - Parameter secrets: kept out of a failure, because a provider may quote the request.
    private func ask(_ name: String, _ request: OutgoingRequest, hiding secrets: [String] = [])
        async throws(OpenIDFailure) -> JSON
    {
        let response: OutgoingResponse
        do { response = try await http.send(request) } catch { throw OpenIDFailure("\(name): \(error)") }
        let json = try? JSON.parse(response.body)
        guard response.status == 200, let json else {
            let code = json?["error"]?.stringValue
            var reason = [code, json?["error_description"]?.stringValue].compactMap { $0 }.joined(separator: ": ")
            for secret in secrets where !secret.isEmpty { reason = reason.replacing(secret, with: "***") }
            var failure = OpenIDFailure(
                "\(name) answered \(response.status) \(String(reason.unicodeScalars.prefix(400)))")
            failure.status = response.status
            failure.refusesClient =
                code.map(["invalid_client", "unauthorized_client"].contains) ?? (response.status == 401)
            throw failure
        }
        return json
    }

    private static func form(_ fields: [String: String]) -> String {
        fields.map { "\($0.key)=\(PercentEncoding.encode($0.value))" }.sorted().joined(separator: "&")
    }
}
