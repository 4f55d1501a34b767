import FluxCore

/// The parameters of a URL's query, read the way protocol 3.3 says. A malformed value is 400/50035 under its name.
public struct QueryParameters: Sendable {
    /// More than all filters of a search may have together.
    public static let pairLimit = 2_000

    package private(set) var pairs: [(name: String, value: String)]
    /// The limit, if there were more pairs than that.
    private let exceededLimit: Int?

    /// Splits a query (without its `?`). A pair that is no valid percent-coding is left out. Beyond `limit` pairs, `checkLimits` throws.
    public init(_ query: String?, limit: Int = pairLimit) {
        self.init(bytes: Array((query ?? "").utf8), limit: limit)
    }

    /// Splits by bytes, because nothing has checked the characters yet.
    init(bytes: [UInt8], limit: Int = pairLimit) {
        var pairs: [(name: String, value: String)] = []
        let pieces = bytes.split(separator: UInt8(ascii: "&"), maxSplits: limit)
        exceededLimit = pieces.count > limit ? limit : nil
        for pair in pieces.prefix(limit) {
            let name = pair.prefix { $0 != UInt8(ascii: "=") }
            if let key = Self.decode(name), let value = Self.decode(pair.dropFirst(name.count + 1)) {
                pairs.append((key, value))
            }
        }
        self.pairs = pairs
    }

    /// The parameters under today's names.
    func upgraded(from version: APIVersion) -> QueryParameters {
        var query = self
        query.pairs = pairs.map { (version.upgraded(parameter: $0.name), $0.value) }
        return query
    }

    /// In queries a plus sign is a blank (application/x-www-form-urlencoded). NUL is in no text that we know.
    private static func decode(_ bytes: ArraySlice<UInt8>) -> String? {
        let spaced = bytes.map { $0 == UInt8(ascii: "+") ? UInt8(ascii: " ") : $0 }
        let text = String(decoding: spaced, as: UTF8.self)
        let decoded = bytes.contains(UInt8(ascii: "%")) ? PercentEncoding.decode(text) : text
        return decoded?.utf8.contains(0) == true ? nil : decoded
    }

    /// Throws 400/50035 for too many pairs, and beyond `CharacterLimits`. Call it before any lookup.
    func checkLimits() throws(APIError) {
        if let limit = exceededLimit {
            throw .form(["query"], code: "BASE_TYPE_MAX_LENGTH", message: "Must have \(limit) or fewer parameters.")
        }
        var limits = CharacterLimits()
        for (name, value) in pairs {
            try limits.check(name, at: [name])
            try limits.check(value, at: [name])
        }
    }

    /// The first value under a name; an empty one counts as absent.
    public subscript(name: String) -> String? {
        pairs.first { $0.name == name && !$0.value.isEmpty }?.value
    }

    /// Every value under a name that may repeat.
    public func all(_ name: String) -> [String] { pairs.filter { $0.name == name }.map(\.value) }

    /// A boolean: `true`, `True`, `1`, `false`, `False`, `0`.
    public func flag(_ name: String) throws(APIError) -> Bool? {
        guard let text = self[name] else { return nil }
        guard let truth = Self.truth(text) else {
            throw .form([name], code: "BOOLEAN_TYPE_CONVERT", message: "Must be either true or false.")
        }
        return truth
    }

    /// Parses a text as a Boolean; nil if it is not one.
    static func truth(_ text: String) -> Bool? {
        switch text {
        case "true", "True", "1": true
        case "false", "False", "0": false
        default: nil
        }
    }

    /// An integer within a range.
    public func integer(_ name: String, in range: ClosedRange<Int>) throws(APIError) -> Int? {
        guard let text = self[name] else { return nil }
        guard let number = Int(text) else {
            throw .form([name], code: "NUMBER_TYPE_COERCE", message: "Value is not an integer.")
        }
        guard number >= range.lowerBound else {
            throw .form([name], code: "NUMBER_TYPE_MIN", message: "Must be at least \(range.lowerBound).")
        }
        guard number <= range.upperBound else {
            throw .form([name], code: "NUMBER_TYPE_MAX", message: "Must be at most \(range.upperBound).")
        }
        return number
    }

    /// A cursor or id. Cursors may be any number from 0 to 2^63−1 (protocol 3.1); 0 is below every id.
    public func snowflake(_ name: String) throws(APIError) -> Snowflake? {
        guard let text = self[name] else { return nil }
        guard let cursor = Snowflake(cursor: text) else {
            throw .form([name], code: "NUMBER_TYPE_COERCE", message: "Value is not a snowflake.")
        }
        return cursor
    }

    /// An ISO 8601 time; 400/50035 for anything else.
    func timestamp(_ name: String) throws(APIError) -> Timestamp? {
        guard let text = self[name] else { return nil }
        guard let time = Timestamp(iso8601: text) else {
            throw .form([name], code: "DATE_TIME_TYPE_PARSE", message: "Not a valid ISO 8601 time.")
        }
        return time
    }
}
