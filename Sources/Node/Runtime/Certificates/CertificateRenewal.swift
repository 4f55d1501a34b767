import FluxAPI
import FluxConfiguration
import FluxCore
import FluxOutgoing
import FluxSecurity
import FluxStore
import Logging
import NIOConcurrencyHelpers

/// Serves the cluster's ACME certificate, and orders the next when that is due. Every node runs it; a claim in Postgres lets one order.
struct CertificateRenewal: CertificateSource {
    /// Longer than an order can take. After a node's death, the others wait this long.
    private static let claimSeconds = ACMEOrder.timeout.components.seconds + 30

    let served: ServedCertificate
    private let settings: ACMESettings
    private let domain: String
    private let proxy: OutgoingProxy?
    private let store: ACMEStore
    private let logger: Logger
    /// A certificate that Postgres has not taken yet. Another order would count against the authority's rate limit.
    private let unsaved = NIOLockedValueBox<TLSIdentity?>(nil)

    /// Installs the stored certificate, if there is one.
    init(
        served: ServedCertificate, settings: ACMESettings, domain: String, proxy: OutgoingProxy?, database: Database,
        logger: Logger
    ) async throws {
        self.served = served
        self.settings = settings
        self.domain = domain
        self.proxy = proxy
        self.logger = logger
        store = ACMEStore(database, domain: domain, directory: settings.directory)
        _ = try await load()
        // Whoever has corrected the configuration restarts the node.
        reload()
    }

    var job: Job {
        Job("certificate.renew", every: .seconds(5)) { try await renewIfDue() }.onChange(
            in: store.database, orAt: nextDue)
    }

    func reload() {
        served.update { $0.isRetrying = $0.failures > 0 }
        store.database.changes.signal()
    }

    @Sendable private func nextDue() async throws -> Timestamp? {
        guard !served.status.isRetrying, let entry = try await load() else { return .now() }
        let due = RenewalSchedule(validity: try entry.identity?.validity()).due
        return [due, entry.claimedUntil, entry.retryAt].compactMap(\.self).max() ?? .now()
    }

    private func renewIfDue() async throws {
        let skipsBackoff = served.status.isRetrying
        defer { if skipsBackoff { served.update { $0.isRetrying = false } } }
        try await save()
        guard let entry = try await load() else { return }
        let (schedule, now) = (RenewalSchedule(validity: try entry.identity?.validity()), Timestamp.now())
        guard schedule.isDue(at: now), entry.claimedUntil ?? now <= now, skipsBackoff || entry.retryAt ?? now <= now,
            try await store.claim(entry, until: now.adding(seconds: Self.claimSeconds))
        else { return }
        do {
            try await order(accountKey: P256PrivateKey(pem: entry.accountKey))
        } catch {
            let failure =
                Task.isCancelled
                ? ACMEError("the node stopped while it ordered") : error as? ACMEError ?? ACMEError("\(error)")
            let wait = schedule.backoff(failures: entry.failures + 1, retryAfter: failure.retryAfter)
            logger.error(
                "certificate not obtained",
                metadata: ["domain": "\(domain)", "error": "\(failure)", "retry_in": "\(wait) s"])
            try await store.fail(entry, error: failure.description, retryAt: .now().adding(seconds: wait))
        }
        try await save()
        _ = try await load()
    }

    private func order(accountKey: P256PrivateKey) async throws {
        var order = try ACMEOrder(settings, domain: domain, accountKey: accountKey, proxy: proxy)
        try await order.authorize { try await store.publish(challenge: $0) }
        let identity = try await order.finalize()
        let expiry = try identity.validity().until
        try served.install(identity)
        unsaved.withLockedValue { $0 = identity }
        logger.notice("certificate obtained", metadata: ["domain": "\(domain)", "expires": "\(expiry.iso8601)"])
    }

    private func save() async throws {
        guard let identity = unsaved.withLockedValue({ $0 }) else { return }
        let validity = try identity.validity()
        try await store.save(
            chain: String(decoding: identity.certificateChainPEM, as: UTF8.self),
            privateKey: String(decoding: identity.privateKeyPEM, as: UTF8.self), expiresAt: validity.until,
            retryAt: .now().adding(seconds: RenewalSchedule(validity: validity).pause))
        unsaved.withLockedValue { $0 = nil }
    }

    /// Takes over what Postgres holds. Returns this directory's entry, or nil if that had to be created.
    private func load() async throws -> ACMEStore.Entry? {
        let entries = try await store.entries()
        // After a change of the directory, the former one's certificate serves until there is a new one.
        if let identity = entries.compactMap(\.identity).first { try served.install(identity) }
        guard let entry = entries.first, entry.directory == settings.directory else {
            try await store.create(accountKey: P256PrivateKey().pem())
            return nil
        }
        served.update { ($0.failures, $0.error) = (entry.failures, entry.error) }
        return entry
    }
}

extension ACMEStore.Entry {
    fileprivate var identity: TLSIdentity? {
        guard let chain, let privateKey else { return nil }
        return TLSIdentity(certificateChainPEM: Array(chain.utf8), privateKeyPEM: Array(privateKey.utf8))
    }
}
