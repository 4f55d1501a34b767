/// Mends strings that Discord accepts and Postgres does not.
enum JSONRepair {
    /// Removes NUL. Replaces lone surrogates and invalid UTF-8 by U+FFFD.
    static func repair(_ text: [UInt8]) -> [UInt8] {
        var rest = Array(String(decoding: text, as: UTF8.self).utf8)[...]
        var mended: [UInt8] = []
        while let byte = rest.first {
            var length = byte == UInt8(ascii: "\\") ? 2 : 1
            var replacement = byte == 0 ? "" : nil
            if let unit = escapedUnit(rest) {
                let isPair =
                    UTF16.isLeadSurrogate(unit) && escapedUnit(rest.dropFirst(6)).map(UTF16.isTrailSurrogate) == true
                length = isPair ? 12 : 6
                if unit == 0 { replacement = "" }
                if UTF16.isSurrogate(unit), !isPair { replacement = "\u{FFFD}" }
            }
            if let replacement { mended += replacement.utf8 } else { mended += rest.prefix(length) }
            rest = rest.dropFirst(length)
        }
        return mended
    }

    private static func escapedUnit(_ text: ArraySlice<UInt8>) -> UInt16? {
        guard text.starts(with: "\\u".utf8) else { return nil }
        return UInt16(String(decoding: text.dropFirst(2).prefix(4), as: UTF8.self), radix: 16)
    }
}
