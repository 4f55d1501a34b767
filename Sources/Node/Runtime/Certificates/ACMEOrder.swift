import FluxConfiguration
import FluxCore
import FluxOutgoing
import FluxSecurity

/// One order of a certificate for one domain, validated by http-01 (RFC 8555). Call `authorize`, then `finalize`.
///
/// It fails with `ACMEError`, at the latest after `timeout`. A response has at most 1 MiB.
package struct ACMEOrder {
    static let timeout = Duration.seconds(150)
    private static let nonceRetries = 10

    private let settings: ACMESettings
    private let domain: String
    private let http: OutgoingHTTP
    private let deadline = ContinuousClock.now + timeout
    private var account: ACMEAccount
    private var directory = JSON.null
    private var nonce: String?
    private var url = ""

    package init(
        _ settings: ACMESettings, domain: String, accountKey: P256PrivateKey, proxy: OutgoingProxy?
    ) throws(CommandFailure) {
        self.settings = settings
        self.domain = domain
        account = ACMEAccount(key: accountKey)
        http = OutgoingHTTP(authoritiesPEM: try settings.authorities(), proxy: proxy)
    }

    /// Places the order and proves control of the domain. Nothing is issued yet.
    /// - Parameter publish: makes port 80 serve a key authorization.
    package mutating func authorize(publish: (String) async throws -> Void) async throws {
        directory = try await send(OutgoingRequest(.GET, Self.address(settings.directory), chosenBy: .operator)).json
        // A known key gets its account back, so the account's URL need not be stored.
        let contact: [JSON] = settings.email.map { [.string("mailto:" + $0)] } ?? []
        let registered = try await post(
            directory.required("newAccount"), ["termsOfServiceAgreed": true, "contact": .array(contact)])
        account.url = try registered.location()
        let identifier: JSON = ["type": "dns", "value": .string(domain)]
        let order = try await post(directory.required("newOrder"), ["identifiers": .array([identifier])])
        url = try order.location()
        for authorization in order.json["authorizations"]?.arrayValue?.compactMap(\.stringValue) ?? [] {
            try await validate(authorization, publish: publish)
        }
    }

    /// Gets the certificate, for a new key.
    mutating func finalize() async throws -> TLSIdentity {
        let (request, key) = try CertificateSigningRequest.generate(hostName: domain)
        try await submit(["csr": .string(Base64URL.encode(request.bytes))])
        let issued = try await poll(url, until: "valid")
        let chain = try await read(issued.required("certificate")).body
        let identity = TLSIdentity(certificateChainPEM: chain, privateKeyPEM: key)
        guard identity.hostNames.contains(domain), !chain.contains(0), try identity.validity().until > .now() else {
            throw ACMEError.missing("certificate for \(domain)")
        }
        return identity
    }

    private mutating func validate(_ url: String, publish: (String) async throws -> Void) async throws {
        let authorization = try await read(url).json
        // The server may remember an earlier validation.
        guard authorization["status"]?.stringValue != "valid" else { return }
        guard let challenge = authorization.challenge, let token = challenge["token"]?.stringValue,
            ACMEAccount.isToken(token)
        else { throw ACMEError.missing("http-01 challenge") }
        try await publish(account.keyAuthorization(token: token))
        if challenge["status"]?.stringValue == "pending" { _ = try await post(challenge.required("url"), [:]) }
        _ = try await poll(url, until: "valid")
    }

    /// Sends the certificate request. After a failure, the order's status says whether it has arrived.
    private mutating func submit(_ request: JSON) async throws {
        var order = try await poll(url, until: "ready")
        var retries = Retries(deadline: deadline)
        while order["status"] == "ready" {
            do {
                _ = try await post(order.required("finalize"), request)
                return
            } catch let error as ACMEError where error.isTransient || error.type == "orderNotReady" {
                try await retries.wait(atLeast: error.retryAfter, orThrow: error)
                order = try await poll(url, until: "ready", "processing", "valid")
            }
        }
    }

    /// Waits for an order or an authorization to reach one of these statuses.
    private mutating func poll(_ url: String, until wanted: String...) async throws -> JSON {
        var retries = Retries(deadline: deadline)
        while true {
            let response = try await read(url)
            let resource = response.json
            let status = try resource.required("status")
            if wanted.contains(status) { return resource }
            let problem = resource["error"] ?? resource.challenge?["error"]
            let error = ACMEError(problem: problem ?? ["detail": .string("its status is \(status)")], domain: domain)
            guard ["pending", "ready", "processing"].contains(status) else { throw error }
            try await retries.wait(atLeast: response.retryAfter, orThrow: error)
        }
    }

    /// Retries until the deadline, because a new order would count against the authority's rate limits.
    private mutating func read(_ url: String) async throws -> OutgoingResponse {
        var retries = Retries(deadline: deadline)
        while true {
            do {
                return try await post(url)
            } catch let error as ACMEError where error.isTransient {
                try await retries.wait(atLeast: error.retryAfter, orThrow: error)
            }
        }
    }

    private mutating func post(_ url: String, _ payload: JSON? = nil) async throws -> OutgoingResponse {
        var retries = 0
        while true {
            if nonce == nil {
                let source = try Self.address(directory.required("newNonce"))
                _ = try await send(OutgoingRequest(.HEAD, source, chosenBy: .operator))
            }
            guard let nonce = nonce.take() else { throw ACMEError.missing("nonce") }
            let request = try OutgoingRequest(
                .POST, Self.address(url), headers: [("Content-Type", "application/jose+json")],
                body: account.sign(payload, to: url, nonce: nonce), chosenBy: .operator)
            do {
                return try await send(request)
            } catch {
                guard error.type == "badNonce", retries < Self.nonceRetries else { throw error }
                retries += 1
            }
        }
    }

    private mutating func send(_ request: OutgoingRequest) async throws(ACMEError) -> OutgoingResponse {
        var request = request
        request.timeLimit = min(.seconds(30), max(.zero, deadline - .now))
        request.headers.append(("User-Agent", "Flux/\(FluxVersion.text)"))
        let response: OutgoingResponse
        do {
            response = try await http.send(request)
        } catch {
            let reason = if case .failed(let reason) = error { reason } else { String(error.description.dropLast()) }
            throw ACMEError(
                "the certificate authority at \(request.address.origin) cannot be reached (\(reason)); "
                    + "allow outgoing HTTPS, and check tls.acme.directory and tls.acme.ca_file", isTransient: true)
        }
        nonce = response.headers.first(name: "Replay-Nonce")
        guard (200..<300).contains(response.status) else {
            let problem: JSON =
                response.json["type"]?.stringValue != nil
                ? response.json : ["detail": .string("status \(response.status)")]
            // A replica of the authority's database may not know a new order or certificate yet.
            let isTransient = response.status >= 500 || [404, 408, 429].contains(response.status)
            throw ACMEError(problem: problem, domain: domain, retryAfter: response.retryAfter, isTransient: isTransient)
        }
        return response
    }

    private static func address(_ url: String) throws(ACMEError) -> WebAddress {
        guard let address = WebAddress(url), address.isSecure else { throw .missing("https:// URL") }
        return address
    }
}

/// Pauses between the attempts of a request, until a deadline.
private struct Retries {
    private static let backoff = Backoff(first: .milliseconds(250), longest: .seconds(4))

    let deadline: ContinuousClock.Instant
    var failures = 0

    /// Throws `error` if the pause would pass the deadline.
    mutating func wait(atLeast seconds: Int64?, orThrow error: ACMEError) async throws {
        failures += 1
        let next = ContinuousClock.now + max(Self.backoff.delay(after: failures), .seconds(seconds ?? 0))
        guard next < deadline else { throw error }
        try await Task.sleep(until: next)
    }
}

extension ACMESettings {
    /// The content of `tls.acme.ca_file`.
    func authorities() throws(CommandFailure) -> [UInt8]? {
        guard let authoritiesFile else { return nil }
        do {
            let text = Array(try TextFile.read(authoritiesFile).utf8)
            _ = try TLSContext(TLSConfiguration(role: .client(authoritiesPEM: text)))
            return text
        } catch {
            let reason = (error as? TextFile.Failure)?.reason ?? "it holds no PEM certificate"
            throw CommandFailure(.configuration, "tls.acme.ca_file \(authoritiesFile): \(reason)")
        }
    }
}

extension OutgoingResponse {
    fileprivate var json: JSON { (try? JSON.parse(body)) ?? .null }

    fileprivate var retryAfter: Int64? {
        headers.first(name: "Retry-After").flatMap { RetryAfter.seconds($0, now: .now()) }
    }

    fileprivate func location() throws(ACMEError) -> String {
        guard let url = headers.first(name: "Location") else { throw .missing("Location") }
        return url
    }
}

extension JSON {
    fileprivate var challenge: JSON? { self["challenges"]?.arrayValue?.first { $0["type"]?.stringValue == "http-01" } }

    fileprivate func required(_ key: String) throws(ACMEError) -> String {
        guard let text = self[key]?.stringValue else { throw .missing(key) }
        return text
    }
}
