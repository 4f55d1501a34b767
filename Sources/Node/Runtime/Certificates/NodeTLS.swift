import FluxConfiguration
import FluxStore
import Logging
import NIOCore

/// What a node runs beside a client port with TLS: the source of its certificate, and port 80.
struct NodeTLS: Sendable {
    let source: any CertificateSource
    let redirect: RedirectServer?

    /// Nil without TLS. The caller runs the source's job and stops `redirect`.
    static func start(
        _ configuration: NodeConfiguration, origin: String, store: NodeStore, group: any EventLoopGroup, logger: Logger
    ) async throws -> NodeTLS? {
        let settings = configuration.tls
        guard let served = try ServedCertificate.load(settings) else { return nil }
        let source: any CertificateSource
        var challenges: RedirectServer.Challenges = { _ in nil }
        if let chain = settings.certificate, let key = settings.key {
            source = CertificateFiles(served: served, chain: chain, key: key, logger: logger)
        } else if let domain = configuration.acmeDomain {
            source = try await CommandFailure.explaining {
                try await CertificateRenewal(
                    served: served, settings: settings.acme, domain: domain, proxy: configuration.outgoingProxy,
                    database: store.database, logger: logger)
            }
            // Anybody can ask, so these queries take no connection from members.
            let shared = ACMEStore(store.visitors, domain: domain, directory: settings.acme.directory)
            challenges = { try await shared.challenge(token: $0) }
        } else {
            throw CommandFailure(.configuration, "tls.acme.enabled needs a domain in public_url")
        }
        guard let endpoint = configuration.httpListen else { return NodeTLS(source: source, redirect: nil) }
        return NodeTLS(
            source: source,
            redirect: try await RedirectServer(on: endpoint, origin: origin, group: group, challenges: challenges))
    }
}
