import FluxCore
import FluxSecurity

/// Signs the paths of the image proxy, so that it fetches only URLs that the server itself has given out.
public struct ProxySigner: Sendable {
    private let key: [UInt8]

    /// - Parameter key: a secret that all nodes share and that never changes, because bots and browsers keep the paths.
    public init(key: [UInt8]) { self.key = key }

    /// `/external/SIGNATURE/URL`, both in base64url, which no reverse proxy normalises.
    public func path(of url: String) -> String { "/external/\(signature(url.utf8))/\(Base64URL.encode(url.utf8))" }

    /// The URL in a path's two segments; nil unless the signature is its own.
    func url(_ encoded: String, signedWith signature: String) -> String? {
        guard let url = Base64URL.decode(encoded), ConstantTime.equal(self.signature(url).utf8, signature.utf8) else {
            return nil
        }
        return String(decoding: url, as: UTF8.self)
    }

    private func signature(_ url: some Collection<UInt8>) -> String {
        Base64URL.encode(HMAC.sha256(key: key, message: url).prefix(18))
    }
}

extension MediaBase {
    /// - Parameter signer: nil if the proxy is off.
    public init(_ origin: String, signer: ProxySigner?) {
        guard let signer else {
            self.init(origin)
            return
        }
        self.init(origin) { signer.path(of: $0) }
    }
}
