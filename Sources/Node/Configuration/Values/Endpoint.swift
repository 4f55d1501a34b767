/// A host and a port, written `host:port`, an IPv6 address in brackets.
public struct Endpoint: Sendable, Hashable, CustomStringConvertible, LosslessStringConvertible {
    /// A host name or an address, without brackets.
    public var host: String
    /// 0 lets the system choose.
    public var port: Int

    /// An endpoint of parts.
    public init(host: String, port: Int) {
        self.host = host
        self.port = port
    }

    /// Reads `127.0.0.1:8080`, `[::1]:8080` or `chat.example:8080`, and `*:8080`, which is `0.0.0.0:8080`; nil for anything
    /// else.
    public init?(_ description: String) {
        guard let colon = description.lastIndex(of: ":") else { return nil }
        let digits = description[description.index(after: colon)...]
        guard !digits.isEmpty, digits.allSatisfy({ $0.isASCII && $0.isNumber }), let port = UInt16(digits) else {
            return nil
        }
        var host = description[..<colon]
        if host.hasPrefix("["), host.hasSuffix("]") {
            host = host.dropFirst().dropLast()
        } else if host.contains(":") {
            return nil
        }
        guard !host.isEmpty, !host.contains(where: { $0.isWhitespace || ["/", "@", "[", "]"].contains($0) }) else {
            return nil
        }
        self.init(host: host == "*" ? "0.0.0.0" : String(host), port: Int(port))
    }

    /// The form that ``init(_:)`` reads.
    public var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }

    /// Whether it stands for every address of the machine: good for listening, not for connecting.
    package var isEveryAddress: Bool { ["0.0.0.0", "::"].contains(host) }

    /// Explains why a text is not an endpoint, if it has one of the usual mistakes.
    package static func objection(to text: String) -> String? {
        if text.contains("://") { return "an address has no http:// and no path here, only host:port" }
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        if parts.count > 2, !text.contains("[") {
            return "put an IPv6 address in brackets, followed by the port: [::1]:8080"
        }
        let isPortAlone = parts.last.map { UInt16($0) != nil } == true && parts.dropLast().allSatisfy(\.isEmpty)
        return isPortAlone
            ? "the host is missing: 127.0.0.1 serves only this machine, 0.0.0.0 every interface" : nil
    }
}
