/// Bounds the characters (grapheme clusters) of one input, such as a body with all its keys and values (protocol 3.7).
///
/// Comparing or hashing a `String` sorts the combining marks of each character, in quadratic time. Every such run lies within one
/// character, so these limits bound the cost of whatever is done with the text later. Check text after its escapes are decoded.
public struct CharacterLimits: Sendable {
    /// Unicode scalar values of one character. Zalgo text has a few dozen, the longest emoji 10.
    public static let scalars = 256
    /// A character of more scalar values is a long one.
    public static let shortScalars = 16
    /// Scalar values of all long characters together: enough for the longest message that an operator can allow.
    public static let longScalars = 16_384

    private var room = Self.longScalars

    public init() {}

    /// Counts a text of the input, in linear time. Throws 400/50035 under `path` if the input is now beyond a limit.
    public mutating func check(_ text: String, at path: @autoclosure () -> [String]) throws(APIError) {
        guard let message = complaint(about: text) else { return }
        throw .form(FormErrors.shortened(path()), code: "MAX_COMBINING_MARKS_EXCEEDED", message: message)
    }

    /// Counts a text of the input, in linear time. Returns a sentence that names the limit if the input is now beyond one.
    public mutating func complaint(about text: String) -> String? {
        // A long character takes two bytes for all but one of its scalar values.
        guard text.utf8.count > 2 * Self.shortScalars, !text.isKnownASCII else { return nil }
        var start = text.startIndex
        while start < text.endIndex {
            let end = text.index(after: start)
            defer { start = end }
            guard text.utf8.distance(from: start, to: end) > 2 * Self.shortScalars else { continue }
            let count = text.unicodeScalars.distance(from: start, to: end)
            guard count <= Self.scalars else {
                return "A character with its combining marks must have \(Self.scalars) or fewer code points."
            }
            if count > Self.shortScalars { room -= count }
            guard room >= 0 else {
                return
                    "Characters of more than \(Self.shortScalars) code points must have \(Self.longScalars) or fewer in all."
            }
        }
        return nil
    }
}

extension String {
    /// The text with each character cut to so many Unicode scalar values, for text that cannot be refused. Linear in its length.
    public func cuttingCharacters(to limit: Int = CharacterLimits.scalars) -> String {
        guard utf8.count > limit, !isKnownASCII else { return self }
        var kept = UnicodeScalarView()
        for character in self { kept.append(contentsOf: character.unicodeScalars.prefix(limit)) }
        return String(kept)
    }
}

extension JSON {
    /// Throws 400/50035, with the field and the limit, if the keys and strings together are beyond `CharacterLimits`.
    public func checkCharacters() throws(APIError) {
        var limits = CharacterLimits()
        guard let (path, message) = complaint(&limits) else { return }
        throw .form(FormErrors.shortened(path), code: "MAX_COMBINING_MARKS_EXCEEDED", message: message)
    }

    private func complaint(_ limits: inout CharacterLimits) -> (path: [String], message: String)? {
        switch self {
        case .string(let text):
            if let message = limits.complaint(about: text) { return ([], message) }
        case .array(let elements):
            for (index, element) in elements.enumerated() {
                if let (path, message) = element.complaint(&limits) { return ([String(index)] + path, message) }
            }
        case .object(let object):
            for member in object.members {
                if let message = limits.complaint(about: member.key) { return ([member.key], message) }
                if let (path, message) = member.value.complaint(&limits) { return ([member.key] + path, message) }
            }
        case .null, .bool, .number: break
        }
        return nil
    }
}
