/// A text as filters compare it: in lower case, with full-width letters narrowed and invisible characters removed.
public struct FoldedText: Sendable {
    let scalars: [Unicode.Scalar]
    /// The same positions as they were written.
    private let written: [Unicode.Scalar]

    public init(_ text: String) {
        written = Array(text.unicodeScalars).filter { $0.isASCII || !$0.properties.isDefaultIgnorableCodePoint }
        scalars = written.map(\.folded)
    }

    func excerpt(_ range: Range<Int>) -> String { String(String.UnicodeScalarView(written[range])) }

    /// Whether a word may begin or end before this position.
    func isWordEdge(_ index: Int) -> Bool {
        index == 0 || index == scalars.count || !scalars[index - 1].joinsWord || !scalars[index].joinsWord
    }

    /// The scheme and host of the first web address outside these domains and their subdomains.
    public func link(outside domains: Set<String>) -> String? {
        for start in scalars.indices where scalars[start] == "h" {
            guard
                let scheme = ["https://", "http://"].first(where: { scalars[start...].starts(with: $0.unicodeScalars) })
            else { continue }
            let authority = scalars[(start + scheme.count)...].prefix {
                !$0.isSpace && !"/\\?#".unicodeScalars.contains($0)
            }
            if !Self.isAuthority(authority, within: domains) { return excerpt(start..<authority.endIndex) }
        }
        return nil
    }

    /// Anything but a plain host and port is foreign, because clients differ in where they end an address.
    private static func isAuthority(_ authority: ArraySlice<Unicode.Scalar>, within domains: Set<String>) -> Bool {
        var host = authority.prefix { $0.isOfHost }
        let rest = authority[host.endIndex...]
        let behindPort = rest.first == ":" ? rest.dropFirst().drop { ("0"..."9").contains($0) } : rest
        guard host.count <= 254, behindPort.allSatisfy(".,;:!)]>\"'*_~|`".unicodeScalars.contains) else { return false }
        while host.last == "." { host.removeLast() }
        while !host.isEmpty {
            if domains.contains(String(String.UnicodeScalarView(host))) { return true }
            host = host.drop { $0 != "." }.dropFirst()
        }
        return false
    }
}

extension Unicode.Scalar {
    var folded: Unicode.Scalar {
        switch value {
        case 0x41...0x5A: Unicode.Scalar(UInt8(value + 0x20))
        case 0..<0x80: self
        case 0xFF01...0xFF5E: Unicode.Scalar(UInt8(value - 0xFEE0)).folded
        case 0x3C2: "σ"
        default: properties.lowercaseMapping.unicodeScalars.first ?? self
        }
    }

    var isSpace: Bool { isASCII ? value == 0x20 || (9...13).contains(value) : properties.isWhitespace }

    var isAlphanumeric: Bool {
        isASCII
            ? (0x61...0x7A).contains(value | 0x20) || (0x30...0x39).contains(value)
            : properties.isAlphabetic || properties.numericType == .decimal
    }

    var isOfHost: Bool { isAlphanumeric || self == "-" || self == "." }

    /// Thai, Lao, Chinese and Japanese have no spaces, so a word may end at any of their letters.
    fileprivate var joinsWord: Bool {
        isAlphanumeric && !(0xE00...0xEFF).contains(value) && !(0x3000...0x9FFF).contains(value) && value < 0x20000
    }
}
