import FluxOutgoing
import FluxSecurity
import Foundation

/// What the first head on a connection to the ``LocalProxy`` asks for.
enum ProxyRequest: Equatable {
    /// The preloaded library leads a connection to Discord here. TLS follows at once.
    case preloaded
    /// `CONNECT host:port`.
    case tunnel(WebAddress)
    /// A request with a whole URL, which the proxy is to make. axios sends these also for HTTPS.
    case forward(WebAddress)
    case unauthorized
    case malformed

    /// - Parameter secret: the password of the user `flux`, which only the run's processes know.
    init(head: String, secret: String) {
        let lines = head.components(separatedBy: "\r\n")
        let words = lines[0].split(separator: " ")
        if words.count == 2, words[0] == "PRELOAD" {
            self = ConstantTime.equal(words[1].utf8, secret.utf8) ? .preloaded : .unauthorized
            return
        }
        let field = lines.first { $0.lowercased().hasPrefix("proxy-authorization:") }
        let expected = Data("flux:\(secret)".utf8).base64EncodedString()
        if !ConstantTime.equal((field?.split(separator: " ").last ?? "").utf8, expected.utf8) {
            self = .unauthorized
        } else if words.count != 3 {
            self = .malformed
        } else if words[0] == "CONNECT" {
            self = WebAddress("https://" + words[1]).map(Self.tunnel) ?? .malformed
        } else {
            self = WebAddress(String(words[1])).map(Self.forward) ?? .malformed
        }
    }
}
