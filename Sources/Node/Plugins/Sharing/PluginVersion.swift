/// Orders the versions of manifests, which may be any text.
///
/// Numbers compare as numbers, so 1.9 comes before 1.10. As in Semantic Versioning, 2.0-beta comes before 2.0, and a `+build` does not count.
package struct PluginVersion: Comparable {
    private enum Part: Comparable {
        case number(length: Int, digits: String)
        case word(String)
    }

    private let release: [Part]
    private let prerelease: [Part]

    /// Nil unless it starts with a number, or with `v` and a number.
    package init?(_ text: String) {
        let text = text.lowercased().trimmingPrefix("v").prefix { $0 != "+" }
        guard text.first?.isNumber == true else { return nil }
        let numbers = text.prefix { $0.isNumber || $0 == "." }
        var release = Self.parts(of: numbers)
        while release.last == .number(length: 0, digits: "") { release.removeLast() }
        (self.release, prerelease) = (release, Self.parts(of: text[numbers.endIndex...]))
    }

    /// False if either has no place in the order.
    package static func isOlder(_ one: String, than other: String) -> Bool {
        guard let one = PluginVersion(one), let other = PluginVersion(other) else { return false }
        return one < other
    }

    package static func < (left: Self, right: Self) -> Bool {
        guard left.release == right.release else { return left.release.lexicographicallyPrecedes(right.release) }
        guard !left.prerelease.isEmpty else { return false }
        return right.prerelease.isEmpty || left.prerelease.lexicographicallyPrecedes(right.prerelease)
    }

    private static func parts(of text: Substring) -> [Part] {
        var (rest, parts) = (text, [Part]())
        while let first = rest.first {
            let run = first.isNumber ? rest.prefix(while: \.isNumber) : rest.prefix { $0.isLetter && !$0.isNumber }
            if first.isNumber {
                let digits = run.drop { $0 == "0" }
                parts.append(.number(length: digits.count, digits: String(digits)))
            } else if !run.isEmpty {
                parts.append(.word(String(run)))
            }
            rest = rest.dropFirst(max(1, run.count))
        }
        return parts
    }
}
