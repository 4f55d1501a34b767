/// The name of an uploaded file, made safe to show, to store and to put into a URL.
public enum FileName {
    /// The most Unicode scalar values that a name keeps.
    public static let limit = MessageLimits.filename

    /// The last path segment, without controls and white space around it, its extension kept when it must be shortened. `file`
    /// if nothing is left that can be seen, or a name that means a directory.
    public static func clean(_ name: String) -> String {
        let segment =
            name.unicodeScalars.split(whereSeparator: { $0 == "/" || $0 == "\\" }).last ?? Substring().unicodeScalars
        let cleaned = String(segment.filter { !isUnsafe($0) }).withoutSpaceAround
        if cleaned.isInvisible || cleaned.utf8.allSatisfy({ $0 == UInt8(ascii: ".") }) { return "file" }
        let scalars = cleaned.unicodeScalars
        guard scalars.count > limit else { return cleaned }
        let kept = `extension`(of: cleaned).map { "." + $0 } ?? ""
        return String(scalars.prefix(limit - kept.unicodeScalars.count)) + kept
    }

    /// Returns the text after the last dot, with its case kept; nil if there is none or it is empty or longer than 16 bytes.
    public static func `extension`(of name: String) -> String? {
        // By scalars: going backwards by `Character` is quadratic in a row of flags.
        let scalars = name.unicodeScalars
        guard let dot = scalars.lastIndex(of: "."), dot != scalars.startIndex else { return nil }
        let rest = String(scalars[scalars.index(after: dot)...])
        return (1...16).contains(rest.utf8.count) ? rest : nil
    }

    /// Whether a scalar could break a line or a header, or turn the reading direction, so that `gpj.exe` reads `exe.jpg`. The
    /// other format characters belong to the letters and pictures around them.
    private static func isUnsafe(_ scalar: Unicode.Scalar) -> Bool {
        if scalar.isASCII { return scalar.value < 0x20 || scalar.value == 0x7F }
        return switch scalar.properties.generalCategory {
        case .control, .surrogate, .lineSeparator, .paragraphSeparator: true
        default: scalar.properties.isBidiControl
        }
    }
}
