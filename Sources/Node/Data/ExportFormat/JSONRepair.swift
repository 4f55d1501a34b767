import FluxCore

/// Mends strings that Discord accepts and Postgres does not, and those that would stall the import.
enum JSONRepair {
    /// Unicode scalar values of one character. No server has stored a longer one, so every real export keeps all its marks.
    static let characterLimit = ExportedMessage.contentLimit

    /// Parses a whole document, mended where it needs that.
    @Sendable static func parse(_ text: [UInt8]) -> JSON? { read(text)?.json }

    /// The same, and whether anything was mended.
    static func read(_ text: [UInt8]) -> (json: JSON, isRepaired: Bool)? {
        guard let parsed = try? JSON.parse(repairing: text) else { return nil }
        guard text.count > characterLimit, let cut = cuttingCharacters(of: parsed.json) else { return parsed }
        return (cut, true)
    }

    /// The value with the characters of its strings cut to `characterLimit`; nil if none is longer.
    private static func cuttingCharacters(of json: JSON) -> JSON? {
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
}
