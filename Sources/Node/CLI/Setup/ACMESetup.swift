import FluxConfiguration
import FluxOutgoing
import FluxRuntime
import FluxSecurity
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix

/// The steps of `flux setup` for a node that gets its own certificate. Without ACME they do nothing.
struct ACMESetup {
    let dialogue: Dialogue
    let configuration: NodeConfiguration

    /// Lets the certificate authority validate the domain, because only a request from outside meets the firewall.
    /// Nothing is issued or written, and the account's key is dropped.
    func tryDomain() async throws {
        guard let domain = configuration.acmeDomain, let endpoint = configuration.httpListen,
            let origin = configuration.publicURL
        else { return }
        guard (try? SocketAddress.makeAddressResolvingHost(domain, port: 80)) != nil else {
            throw CommandFailure(
                .unavailable,
                "\(domain) has no address in DNS; correct the name, or add an A or AAAA record that points to this server"
            )
        }
        let settings = configuration.tls.acme
        var order = try ACMEOrder(
            settings, domain: domain, accountKey: P256PrivateKey(), proxy: configuration.outgoingProxy)
        dialogue.say("Asking \(WebAddress(settings.directory)?.host ?? settings.directory) to validate \(domain).")
        let challenge = NIOLockedValueBox("")
        let server = try await RedirectServer(
            on: endpoint, origin: origin, group: .singletonMultiThreadedEventLoopGroup
        ) {
            token in challenge.withLockedValue { $0.hasPrefix(token + ".") ? $0 : nil }
        }
        do {
            try await order.authorize { text in challenge.withLockedValue { $0 = text } }
            await server.stop()
        } catch {
            await server.stop()
            throw CommandFailure(.unavailable, "\(error)")
        }
    }

    /// Returns when the node has a valid certificate. A node that backs off after a failure tries again now.
    func waitForCertificate(of node: AdminClient) async throws {
        guard let domain = configuration.acmeDomain else { return }
        let deadline = ContinuousClock.now + .seconds(240)
        var status = CertificateStatus(try await node.call(.POST, CertificateStatus.path))
        while status.validity.map({ $0.until < .now() }) ?? true {
            guard status.error == nil || status.isRetrying, .now < deadline else {
                throw CommandFailure(
                    .unavailable, "the server runs, but has no certificate yet: " + (status.error ?? "read its log"))
            }
            try await Task.sleep(for: .milliseconds(250))
            status = CertificateStatus(try await node.call(.GET, CertificateStatus.path))
        }
        dialogue.say("The node has a certificate for \(domain) and renews it. Keep port 80 open.")
    }
}
