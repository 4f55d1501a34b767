import FluxAPI
import FluxConfiguration
import FluxCore
import FluxGateway
import FluxSecurity
import NIOConcurrencyHelpers

/// The client port's certificate. A new one applies to new connections; open ones go on.
package final class ServedCertificate: Sendable {
    let context: TLSContext
    private let usesKernel: Bool
    private let state = NIOLockedValueBox<(identity: TLSIdentity?, status: CertificateStatus)>((nil, .init()))

    /// Reads the configured files. Nil without TLS.
    package static func load(_ settings: NodeConfiguration.TLS) throws(CommandFailure) -> ServedCertificate? {
        guard let chain = settings.certificate, let key = settings.key else {
            guard settings.acme.isEnabled else { return nil }
            _ = try settings.acme.authorities()
            do { return try ServedCertificate(nil, settings) } catch { throw CommandFailure(.failure, "\(error)") }
        }
        do {
            return try ServedCertificate(TLSIdentity(certificateFile: chain, privateKeyFile: key), settings)
        } catch {
            throw CommandFailure(.configuration, "tls.cert \(chain), tls.key \(key): \(error)")
        }
    }

    /// Without an identity, a self-signed one lets the node become ready: a load balancer sends it no challenge before that.
    private init(_ identity: TLSIdentity?, _ settings: NodeConfiguration.TLS) throws {
        usesKernel = settings.usesKernel
        let first =
            try identity
            ?? CertificateAuthority.generate(
                commonName: "Flux has no certificate yet", validFrom: .now(), validUntil: .now()
            ).identity
        context = try TLSContext(Self.configuration(first, usesKernel: settings.usesKernel))
        if let identity { try install(identity) }
    }

    package var status: CertificateStatus { state.withLockedValue { $0.status } }

    func update(_ change: (inout CertificateStatus) -> Void) { state.withLockedValue { change(&$0.status) } }

    /// Serves this identity from now on. One that cannot be used changes nothing.
    /// - Returns: false if it is served already. TLS session tickets then stay valid.
    @discardableResult func install(_ identity: TLSIdentity) throws -> Bool {
        try state.withLockedValue { state in
            guard identity != state.identity else { return false }
            let (validity, fingerprint) = try (identity.validity(), identity.fingerprint())
            try context.replace(with: Self.configuration(identity, usesKernel: usesKernel))
            state.identity = identity
            state.status.validity = validity
            state.status.fingerprint = Hexadecimal.encode(fingerprint)
            return true
        }
    }

    private static func configuration(_ identity: TLSIdentity, usesKernel: Bool) -> TLSConfiguration {
        var configuration = TLSConfiguration.server(identity: identity)
        configuration.applicationProtocols = ClientPortConfiguration.applicationProtocols
        configuration.usesKernel = usesKernel
        return configuration
    }
}

/// Keeps a `ServedCertificate` up to date.
protocol CertificateSource: Sendable {
    var served: ServedCertificate { get }
    var job: Job { get }
    /// The operator asks for an attempt now, as by SIGHUP.
    func reload()
}
