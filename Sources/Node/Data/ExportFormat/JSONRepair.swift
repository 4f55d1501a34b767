import FluxCore

/// Mends strings that Discord accepts and Postgres does not, and those that would stall the import.
enum JSONRepair {
    /// Unicode scalar values of one character. No server has stored a longer one, so every real export keeps all its marks.
    static let characterLimit = ExportedMessage.contentLimit

    /// Parses a whole document, mended where it needs that.
    @Sendable static func parse(_ text: [UInt8]) -> JSON? {
        let holdsNull = text.indices.contains { text[$0] == UInt8(ascii: "\\") && escapedUnit(text[$0...]) == 0 }
        guard let json = (holdsNull ? .none : try? JSON.parse(text)) ?? (try? JSON.parse(repair(text))) else {
            return .none
        }
        return text.count > characterLimit ? cuttingCharacters(of: json) ?? json : json
    }

    /// The value with the characters of its strings cut to `characterLimit`; nil if none is longer.
    static func cuttingCharacters(of json: JSON) -> JSON? {
        var isCut = false
        func cut(_ json: JSON) -> JSON {
            switch json {
            case .string(let text):
                let kept = text.cuttingCharacters(to: characterLimit)
                if kept.utf8.count < text.utf8.count { isCut = true }
                return .string(kept)
            case .array(let elements): return .array(elements.map(cut))
            case .object(let object):
                return .object(JSONObject(object.members.map { .init(key: $0.key, value: cut($0.value)) }))
            case .null, .bool, .number: return json
            }
        }
        let result = cut(json)
        return isCut ? result : JSON?.none
    }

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
