import FluxAPI
import FluxSecurity
import Logging
import NIOPosix

/// Serves `tls.cert` and `tls.key` anew when they change. It compares their content, which also follows replaced links and mounts.
struct CertificateFiles: CertificateSource {
    let served: ServedCertificate
    let chain: String
    let key: String
    let logger: Logger

    var job: Job {
        Job("certificate.reload", every: .seconds(5)) {
            try await NIOThreadPool.singleton.runIfActive { read(isRequested: false) }
        }
    }

    func reload() { read(isRequested: true) }

    private func read(isRequested: Bool) {
        do {
            let isNew = try served.install(TLSIdentity(certificateFile: chain, privateKeyFile: key))
            served.update { ($0.failures, $0.error) = (0, nil) }
            if isNew || isRequested { logger.notice("certificates reloaded") }
        } catch {
            served.update { ($0.failures, $0.error) = ($0.failures + 1, "\(error)") }
            // A single failure may have fallen between the writes of the two files.
            if isRequested || served.status.failures == 2 {
                logger.error("certificates not reloaded, the old ones stay", metadata: ["error": "\(error)"])
            }
        }
    }
}
