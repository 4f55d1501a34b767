import Foundation

/// What a name is sorted by: its first 32 bytes without case and accents, so that Ärzte stand at A. The web client sorts search results alike.
///
/// They are packed into integers, because placing a member by strings takes three times as long.
struct NameKey: Comparable {
    private var words = SIMD4<UInt64>()

    init(_ name: String) {
        let folded = name.utf8.allSatisfy { $0 < 0x80 } ? name : Self.withoutAccents(name).lowercased()
        for (index, byte) in folded.utf8.prefix(32).enumerated() {
            let lower = (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte) ? byte | 0x20 : byte
            words[index / 8] |= UInt64(lower) << (56 - index % 8 * 8)
        }
    }

    static func < (one: NameKey, other: NameKey) -> Bool {
        for index in 0..<4 where one.words[index] != other.words[index] { return one.words[index] < other.words[index] }
        return false
    }

    private static func withoutAccents(_ name: String) -> String {
        var bare = ""
        for scalar in name.decomposedStringWithCompatibilityMapping.unicodeScalars {
            switch scalar.properties.generalCategory {
            case .nonspacingMark, .spacingMark, .enclosingMark: break
            default: bare.unicodeScalars.append(scalar)
            }
        }
        return bare
    }
}
