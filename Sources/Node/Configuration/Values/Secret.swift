/// A value that must not be shown: it prints as `***` wherever it is interpolated, described or dumped.
public struct Secret: Sendable, Equatable, CustomStringConvertible, CustomDebugStringConvertible, CustomReflectable {
    /// The value itself. Named so that each use stands out in review.
    public let exposed: String

    /// Wraps a value.
    public init(_ value: String) {
        exposed = value
    }

    /// Always `***`.
    public var description: String { "***" }
    /// Always `***`.
    public var debugDescription: String { "***" }
    /// Nothing inside.
    public var customMirror: Mirror { Mirror(self, children: [:]) }
}

extension String {
    /// The same with `***` for the name and the password in addresses, `postgres://***@host/database`: for every text that
    /// leaves the process and that somebody else has had a part in.
    package var withoutCredentials: String {
        var result = ""
        var rest = self[...]
        while let mark = rest.firstRange(of: "://") {
            let isDatabase =
                rest[..<mark.lowerBound].hasSuffix("postgres") || rest[..<mark.lowerBound].hasSuffix("postgresql")
            result += rest[..<mark.upperBound]
            rest = rest[mark.upperBound...]
            // In a database's address the password may hold what should have been encoded, a slash too; elsewhere an @ behind
            // the first slash is a part of the path.
            let address = rest.prefix { !$0.isWhitespace && (isDatabase || $0 != "/") }
            if let end = address.lastIndex(of: "@") {
                result += "***"
                rest = rest[end...]
            }
        }
        return result + rest
    }
}
