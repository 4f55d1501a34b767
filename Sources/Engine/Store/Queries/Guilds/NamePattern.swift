import FluxCore
import Foundation

/// A search for a part of a name, whatever its case and accents. Postgres's `lower` knows only ASCII in the locale C.
enum NamePattern {
    private static let accents: ClosedRange<UInt32> = 0x300...0x36F
    /// One character may decompose into 18.
    private static let scalarLimit = 300

    /// The two parameters of `condition`: a regular expression in which every character is escaped, and the id that the text may be.
    static func parameters(for text: String) -> [SQLValue] {
        let scalars = text.decomposedStringWithCompatibilityMapping.unicodeScalars
        let classes = scalars.lazy.filter { !accents.contains($0.value) }.prefix(scalarLimit).map { scalar in
            let upper = scalar.properties.uppercaseMapping
            let forms = [String(scalar), upper, upper.lowercased()].map(\.unicodeScalars).filter { $0.count == 1 }
            return "[" + forms.joined().map { String(format: "\\U%08X", $0.value) }.joined() + "]"
        }
        let id: UserID? = Snowflake(text)
        return [.text(classes.joined(separator: #"[\u0300-\u036F]*"#)), .id(id)]
    }

    /// Whether the user with the id in `user`, or the column `other`, matches the parameters $2 and $3.
    static func condition(user: String, or other: String) -> String {
        """
        ($2 = '' OR \(user) = $3 OR normalize(
            (SELECT concat_ws(chr(10), username, global_name, \(other)) FROM users WHERE id = \(user)), NFKD) COLLATE "C" ~ $2)
        """
    }
}
