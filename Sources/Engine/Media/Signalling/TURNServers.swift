import FluxCore
import FluxSecurity
import Foundation

/// Relays for browsers that cannot reach the media port, as coturn serves them with `use-auth-secret`.
public struct TURNServers: Sendable {
    private let urls: [String]
    private let secret: String

    public init(urls: [String], secret: String) { (self.urls, self.secret) = (urls, secret) }

    /// An `RTCIceServer` whose password lasts for a day.
    func access(for user: UserID, at now: Timestamp) -> JSON {
        let name = "\(now.seconds + 86_400):\(user)"
        let password = Data(HMAC.sha1(key: secret.utf8, message: name.utf8)).base64EncodedString()
        return ["urls": .array(urls.map(JSON.string)), "username": .string(name), "credential": .string(password)]
    }
}
