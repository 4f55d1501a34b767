import FluxCommands
import FluxOutgoing
import FluxSecurity

/// The kinds of values that the schema uses.
extension ConfigurationValueType {
    /// Any text that is not empty.
    package static func text(_ allowed: String) -> Self where Value == String {
        Self(allowed: allowed, scalar: { $0.isEmpty ? nil : $0 }, text: { $0 })
    }

    /// A text that must not be shown.
    static func secret(_ allowed: String) -> Self where Value == Secret {
        Self(allowed: allowed, scalar: { $0.isEmpty ? nil : Secret($0) }, text: \.exposed)
    }

    /// A whole number in a range; `_` may group digits.
    static func number(_ range: ClosedRange<Int>) -> Self where Value == Int {
        Self(
            allowed: "a whole number from \(range.lowerBound) to \(range.upperBound)",
            scalar: { text in Int(text.filter { $0 != "_" }).flatMap { range.contains($0) ? $0 : nil } },
            text: { String($0) })
    }

    /// One of an enumeration's words, in capitals or not.
    /// - Parameter synonyms: what other programs call them, in lower case.
    static func choice(or synonyms: [String: Value] = [:]) -> Self
    where Value: RawRepresentable<String> & CaseIterable {
        Self(
            allowed: "one of " + Value.allCases.map(\.rawValue).joined(separator: ", "),
            scalar: { text in
                let word = text.lowercased()
                return Value.allCases.first { $0.rawValue == word } ?? synonyms[word]
            },
            text: \.rawValue)
    }
}

extension ConfigurationValueType<Bool> {
    /// `on` or `off`, and YAML's other words for them.
    static let flag = Self(
        allowed: "on or off",
        scalar: { text in
            switch text.lowercased() {
            case "on", "true", "yes", "y", "1": true
            case "off", "false", "no", "n", "0": false
            default: nil
            }
        },
        text: { $0 ? "on" : "off" })
}

extension ConfigurationValueType<Endpoint> {
    /// `host:port`.
    static let endpoint = Self(
        allowed: "host:port, with port 0 for any free one",
        scalar: { Endpoint($0) }, text: \.description
    ).objecting(Endpoint.objection)
}

extension ConfigurationValueType<RateWindow.Rule> {
    /// `tokens/seconds`.
    static let allowance = Self(
        allowed: "tokens/seconds, such as 50/10", scalar: { RateWindow.Rule($0) },
        text: \.description)
}

extension ConfigurationValueType<String> {
    /// Two colours, as `2746d0/ffffff`. A `#` before each is dropped, because in YAML it would begin a comment.
    static let colors = Self(
        allowed: "two colours of six hexadecimal digits each, as accent/background",
        scalar: { text in
            let parts: [String] = text.lowercased().split(separator: "/", omittingEmptySubsequences: false).map {
                let part = $0.trimmed
                return String(part.hasPrefix("#") ? part.dropFirst() : part)
            }
            let areColors = parts.allSatisfy { $0.utf8.count == 6 && $0.allSatisfy { $0.isASCII && $0.isHexDigit } }
            return parts.count == 2 && areColors ? parts.joined(separator: "/") : nil
        },
        text: { $0 })

    /// A path; `~` at its beginning is the home directory.
    package static let path = Self(
        allowed: "a path", scalar: { $0.isEmpty || $0.hasPrefix("$") ? nil : $0.asPath }, text: { $0 }
    ).objecting {
        $0.hasPrefix("$") ? "variables are not expanded here" : $0.hasPrefix("~") ? "write the home directory out" : nil
    }

    /// An `http` or `https` origin in the form in which browsers send it: lower case, without the scheme's own port and
    /// without a slash at its end.
    static let origin = Self(
        allowed: "an http:// or https:// URL without path, query or user",
        scalar: { text in
            let origin = text.hasSuffix("/") ? text.dropLast().lowercased() : text.lowercased()
            guard let scheme = ["http://", "https://"].first(where: origin.hasPrefix) else { return nil }
            let authority = origin.dropFirst(scheme.count)
            let forbidden: Set<Character> = ["/", "?", "#", "@", " "]
            guard authority.allSatisfy({ $0.isASCII && !forbidden.contains($0) }) else { return nil }
            if let port = Endpoint(String(authority))?.port, let colon = origin.lastIndex(of: ":") {
                let isSchemesOwn = port == (scheme == "https://" ? 443 : 80)
                return port == 0 ? nil : isSchemesOwn ? String(origin[..<colon]) : origin
            }
            let isHost = !authority.isEmpty && (authority.hasSuffix("]") || !authority.contains(":"))
            return isHost ? origin : nil
        },
        text: { $0 }
    ).objecting(withoutScheme)

    /// The address of a service, with host and port as they were written. Whoever speaks to it has a user's name and password elsewhere.
    static let serviceURL = Self(
        allowed: "an http:// or https:// URL",
        scalar: { text in
            guard let scheme = ["http://", "https://"].first(where: text.lowercased().hasPrefix) else { return nil }
            let rest = text.dropFirst(scheme.count)
            return Self.origin.parse(.scalar(text)) == nil ? nil : scheme + rest
        },
        text: { $0 }
    ).objecting { withoutScheme($0) ?? "it may contain only a host and a port, no path or bucket" }

    private static func withoutScheme(_ text: String) -> String? {
        if text.contains("@") { return "it must not contain a username or password" }
        return text.contains("://") ? nil : "it must begin with https:// or http://"
    }

    /// A host name without scheme, port or path.
    static let domain = Self(
        allowed: "a domain such as example.org",
        scalar: { text in
            let name = text.lowercased()
            return WebAddress("https://" + name)?.host == name && !name.hasPrefix(".") && !name.hasSuffix(".")
                ? name : nil
        }, text: { $0 })

    /// An address or a range in CIDR notation.
    static let addressRange = Self(
        allowed: "an IP address or a range such as 10.0.0.0/8",
        scalar: { TrustedProxies([$0]) == nil ? nil : $0 }, text: { $0 })

    /// The value of an HTTP header field.
    static let headerValue = Self(
        allowed: "1 to 256 printable ASCII characters",
        scalar: { (1...256).contains($0.utf8.count) && $0.utf8.allSatisfy { $0 >= 0x20 && $0 < 0x7F } ? $0 : nil },
        text: { $0 })

    /// A node's name: a DNS label in lower case.
    package static let nodeName = Self(
        allowed: "1 to 63 of a-z, 0-9 and -, beginning with a letter or digit",
        scalar: { text in
            let fits = text.utf8.allSatisfy { (97...122).contains($0) || (48...57).contains($0) || $0 == 45 }
            return fits && (1...63).contains(text.utf8.count) && !text.hasPrefix("-") ? text : nil
        },
        text: { $0 })
}

extension ConfigurationValueType<Int> {
    /// A size in bytes: a number alone, or with KiB, MiB, GiB.
    static func size(_ range: ClosedRange<Int>) -> Self {
        Self(
            allowed: "a size from \(ByteSize.text(range.lowerBound)) to \(ByteSize.text(range.upperBound))"
                + " (B, KiB, MiB or GiB)",
            scalar: { text in ByteSize.parse(text).flatMap { range.contains($0) ? $0 : nil } }, text: ByteSize.text
        ).objecting(Quantity.objection)
    }
}

extension ConfigurationValueType<MemoryBudget> {
    /// A size or a percentage.
    static let memory = Self(
        allowed: "a size of at least 1 MiB (B, KiB, MiB or GiB), or 1% to 90% of the machine's memory",
        scalar: { text in
            if text.hasSuffix("%") {
                guard let percent = Int(text.dropLast().trimmed), (1...90).contains(percent) else { return nil }
                return .percent(percent)
            }
            return ByteSize.parse(text).flatMap { $0 >= 1 << 20 ? .bytes($0) : nil }
        },
        text: { budget in
            switch budget {
            case .bytes(let bytes): ByteSize.text(bytes)
            case .percent(let percent): "\(percent)%"
            }
        })
}

extension ConfigurationValueType<Duration> {
    /// A length of time: a number with ms, s, m, h or d.
    static func duration(_ range: ClosedRange<Duration>) -> Self {
        Self(
            allowed: "a duration from \(TimeText.text(range.lowerBound)) to \(TimeText.text(range.upperBound))"
                + " (ms, s, m, h or d)",
            scalar: { text in TimeText.parse(text).flatMap { range.contains($0) ? $0 : nil } }, text: TimeText.text
        ).objecting(TimeText.objection)
    }
}
