/// A list of IPv4 and IPv6 networks.
public struct AddressRanges: Sendable {
    /// One network, as `address/bits` or a single address.
    private struct Network: Sendable {
        let prefix: [UInt8]
        let bits: Int

        func contains(_ address: ClientAddress) -> Bool {
            guard address.bytes.count == prefix.count else { return false }
            let whole = bits / 8
            guard address.bytes[..<whole] == prefix[..<whole] else { return false }
            let rest = bits % 8
            return rest == 0 || (address.bytes[whole] ^ prefix[whole]) >> (8 - rest) == 0
        }
    }

    private let networks: [Network]

    /// Contains no address.
    public static let none = AddressRanges(networks: [])

    private init(networks: [Network]) { self.networks = networks }

    /// Reads networks such as `10.0.0.0/8`, `fd00::/8` or `192.0.2.7`; nil if one of them is not understood.
    public init?(_ texts: [String]) {
        var networks: [Network] = []
        for text in texts {
            let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
            guard let address = ClientAddress(parts[0]), !address.bytes.isEmpty else { return nil }
            let all = address.bytes.count * 8
            guard parts.count == 1 || Int(parts[1]).map((0...all).contains) == true else { return nil }
            networks.append(Network(prefix: address.bytes, bits: parts.count == 1 ? all : Int(parts[1]) ?? all))
        }
        self.networks = networks
    }

    /// Whether one of the networks contains the address.
    public func contains(_ address: ClientAddress) -> Bool { networks.contains { $0.contains(address) } }
}
