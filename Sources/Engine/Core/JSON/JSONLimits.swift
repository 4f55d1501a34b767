/// Bounds of what the parser accepts. It stops at the first one that a document exceeds.
public struct JSONLimits: Sendable {
    /// How deep arrays and objects may be nested. The parser's stack grows with it.
    public var depth: Int
    /// Values of the whole document, arrays and objects included. Its memory grows with them.
    public var values: Int
    /// Members of one object.
    public var keys: Int
    /// Bytes of the document, without its pictures.
    public var bytes: Int
    /// The members of the outermost object that may hold a picture as a data URI. Whoever reads the document bounds their size.
    public var pictureKeys: [String] = []

    public init(depth: Int = 64) {
        self.init(depth: depth, values: .max, keys: .max, bytes: .max)
    }

    public init(depth: Int = 64, values: Int, keys: Int, bytes: Int) {
        self.depth = depth
        self.values = values
        self.keys = keys
        self.bytes = bytes
    }

    /// For what Flux has written itself. 64 levels: deeper than any body of the protocol, shallow enough for the smallest stack.
    public static let `default` = JSONLimits()
    /// For the body of a request (protocol 3.7).
    public static let request = JSONLimits(values: 100_000, keys: 5_000, bytes: 1 << 20)
    /// For a payload of the gateway or the voice gateway, which an event loop parses. The largest message has about 4,000 values.
    public static let frame = JSONLimits(values: 10_000, keys: 5_000, bytes: 1 << 20)

    /// Whether this member of the outermost object is a picture, and so does not count towards `bytes`.
    public func isPicture(_ text: String, under key: String) -> Bool {
        pictureKeys.contains(where: key.hasSameBytes) && text.isKnownASCII && text.utf8.starts(with: "data:".utf8)
    }
}

extension JSON {
    /// Reads a document that a client sent, within `limits` and `CharacterLimits`. The error names the field and the limit.
    ///
    /// - Throws: `.notJSON` for bytes that are not JSON, 413/40005 for too many bytes, and 400 beyond any other limit.
    public static func parse(input bytes: some Collection<UInt8>, limits: JSONLimits) throws(APIError) -> JSON {
        let json = try JSONParser.parse(bytes, limits: limits).mapError { limits.refusal(of: $0) }.get()
        try json.checkCharacters()
        return json
    }
}

extension JSONLimits {
    fileprivate func refusal(of failure: JSONParser.Failure) -> APIError {
        let path = FormErrors.shortened(failure.path)
        switch failure.exceeded {
        case .bytes: return .tooLarge(path, limit: bytes)
        case .values:
            return .form(path, code: "MAX_VALUES_EXCEEDED", message: "A body must have \(values) or fewer values.")
        case .keys:
            return .form(path, code: "MAX_KEYS_EXCEEDED", message: "Must have \(keys) or fewer keys.")
        case .depth:
            var error = APIError.notJSON
            error.form = FormErrors([
                .init(path: path, code: "MAX_DEPTH_EXCEEDED", message: "A body must be \(depth) or fewer levels deep.")
            ])
            return error
        case nil: return .notJSON
        }
    }
}
