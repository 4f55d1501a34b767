/// A JSON value (RFC 8259) as it was sent: integers exact to 64 bits, members in their order.
public enum JSON: Sendable, Equatable {
    case null
    case bool(Bool)
    case number(JSONNumber)
    case string(String)
    case array([JSON])
    case object(JSONObject)

    /// Reads one document: UTF-8, with nothing but white space around it.
    ///
    /// Total: every input gives a value or a `JSONError`, in time linear in its size and in stack bounded by
    /// `limits.depth`. Of members with the same key the last one wins.
    public static func parse(
        _ bytes: some Collection<UInt8>, limits: JSONLimits = .default
    ) throws(JSONError) -> JSON {
        try JSONParser.parse(bytes, limits: limits).mapError(\.error).get()
    }

    /// Reads a document of another program, and mends the strings that Postgres could not store: NUL is removed, and lone
    /// surrogates and invalid UTF-8 become U+FFFD. It begins at `start(of:)`.
    public static func parse(repairing bytes: [UInt8]) throws(JSONError) -> (json: JSON, isRepaired: Bool) {
        try JSONParser.parse(repairing: bytes[start(of: bytes)...])
    }

    /// The offset at which a file's document begins. RFC 8259 8.1 lets a reader pass what some editors write before it.
    public static func start(of file: [UInt8]) -> Int {
        file.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0
    }

    /// The compact UTF-8 form.
    public func encoded() -> [UInt8] {
        JSONWriter.encode { $0.json(self) }
    }
}

extension JSON {
    /// The text, if this is a string.
    public var stringValue: String? {
        if case .string(let value) = self { value } else { nil }
    }

    /// The number, if this is a whole one that fits.
    public var intValue: Int? {
        if case .number(let number) = self { number.integerValue.flatMap(Int.init(exactly:)) } else { nil }
    }

    /// The number, if this is one.
    public var doubleValue: Double? {
        if case .number(let number) = self { number.doubleValue } else { nil }
    }

    /// The truth value, if this is one.
    public var boolValue: Bool? {
        if case .bool(let value) = self { value } else { nil }
    }

    /// The elements, if this is an array.
    public var arrayValue: [JSON]? {
        if case .array(let value) = self { value } else { nil }
    }

    /// The members, if this is an object.
    public var objectValue: JSONObject? {
        if case .object(let value) = self { value } else { nil }
    }

    /// The id, if this is the decimal form of one in a string, or a whole number (protocol 3.1).
    public var snowflakeValue: Snowflake? {
        switch self {
        case .string(let text):
            Snowflake(text)
        case .number(let number):
            number.unsignedValue.flatMap { (1...UInt64(Int64.max)).contains($0) ? Snowflake($0) : nil }
        default:
            nil
        }
    }

    /// Whether this is null.
    public var isNull: Bool {
        self == .null
    }

    /// The member of an object, or nil if this is none or has no such member.
    public subscript(key: String) -> JSON? {
        objectValue?[key]
    }
}

extension JSON: ExpressibleByStringLiteral, ExpressibleByIntegerLiteral, ExpressibleByBooleanLiteral,
    ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral, ExpressibleByNilLiteral, ExpressibleByFloatLiteral
{
    public init(stringLiteral value: String) { self = .string(value) }
    public init(integerLiteral value: Int64) { self = .number(.integer(value)) }
    public init(booleanLiteral value: Bool) { self = .bool(value) }
    public init(floatLiteral value: Double) { self = .number(.double(value)) }
    public init(arrayLiteral elements: JSON...) { self = .array(elements) }
    public init(nilLiteral: ()) { self = .null }
    public init(dictionaryLiteral elements: (String, JSON)...) {
        self = .object(JSONObject(elements.map { JSONObject.Member(key: $0.0, value: $0.1) }))
    }

    /// A whole number.
    public init(_ value: Int) { self = .number(.integer(Int64(value))) }
    /// An id, as a decimal string.
    public init(_ value: Snowflake) { self = .string(value.description) }
}

/// A JSON number: whole numbers are exact to 64 bits, all others have the precision of a `Double`.
public enum JSONNumber: Sendable, Equatable {
    /// A whole number that fits in 64 bits with sign.
    case integer(Int64)
    /// A whole number above 2^63 − 1 that fits in 64 bits without sign.
    case unsigned(UInt64)
    /// A number with a fraction or an exponent, or a whole one beyond 64 bits. Always finite when parsed.
    case double(Double)

    /// The value if it is whole and fits; also of `2.0` or `1e3`, which some encoders write for integers.
    public var integerValue: Int64? {
        switch self {
        case .integer(let value): value
        case .unsigned: nil
        case .double(let value): Int64(exactly: value)
        }
    }

    /// The value if it is whole and not negative.
    public var unsignedValue: UInt64? {
        switch self {
        case .integer(let value): UInt64(exactly: value)
        case .unsigned(let value): value
        case .double(let value): UInt64(exactly: value)
        }
    }

    /// The nearest floating-point number.
    public var doubleValue: Double {
        switch self {
        case .integer(let value): Double(value)
        case .unsigned(let value): Double(value)
        case .double(let value): value
        }
    }
}

/// The members of a JSON object, in the order in which they were sent, each key once.
///
/// Keys are equal if their bytes are (RFC 8259, 8.3). Comparing them as `String`s would normalise them, which is quadratic in a run of
/// combining marks.
public struct JSONObject: Sendable, Equatable {
    /// One key with its value.
    public struct Member: Sendable, Equatable {
        public var key: String
        public var value: JSON

        public init(key: String, value: JSON) {
            self.key = key
            self.value = value
        }
    }

    /// The members; no key twice.
    public private(set) var members: [Member]

    /// Of members with the same key the last one stays, in the place of the first.
    public init(_ members: [Member] = []) {
        self.members = members
        removeDuplicates()
    }

    /// The value of a key; setting nil removes it. Searches in time linear in the number of members.
    public subscript(key: String) -> JSON? {
        get {
            for member in members where member.key.hasSameBytes(as: key) { return member.value }
            return nil
        }
        set {
            let index = members.firstIndex { $0.key.hasSameBytes(as: key) }
            switch (index, newValue) {
            case (let index?, let value?): members[index].value = value
            case (let index?, nil): members.remove(at: index)
            case (nil, let value?): members.append(Member(key: key, value: value))
            case (nil, nil): break
            }
        }
    }

    /// Whether there are no members.
    public var isEmpty: Bool {
        members.isEmpty
    }

    /// The number of members.
    public var count: Int {
        members.count
    }

    /// The object with the members of `other` in place of its own of the same key. Linear in the size of both.
    public func merging(_ other: JSONObject) -> JSONObject {
        JSONObject(members + other.members)
    }

    private struct Key: Hashable {
        let text: String

        static func == (left: Key, right: Key) -> Bool { left.text.hasSameBytes(as: right.text) }

        func hash(into hasher: inout Hasher) {
            var text = text
            // The bytes are only read, and only during the call.
            text.withUTF8 { hasher.combine(bytes: UnsafeRawBufferPointer($0)) }
        }
    }

    private mutating func removeDuplicates() {
        guard mayHaveDuplicates else { return }
        // Hashing is seeded per process, so that no sender can choose keys that collide.
        var places: [Key: Int] = [:]
        places.reserveCapacity(members.count)
        var kept: [Member] = []
        kept.reserveCapacity(members.count)
        for member in members {
            let key = Key(text: member.key)
            if let place = places[key] {
                kept[place].value = member.value
            } else {
                places[key] = kept.count
                kept.append(member)
            }
        }
        members = kept
    }

    /// A quick look, which clears most objects without a table.
    private var mayHaveDuplicates: Bool {
        guard members.count <= 32 else { return true }
        var seen: UInt128 = 0
        for later in members.indices {
            var key = members[later].key
            guard key.utf8.count <= 32 else { return true }
            // The bytes are only read, and only during the call.
            let sum = key.withUTF8 { $0.reduce(UInt8(0)) { $0 &* 31 &+ $1 } }
            let mark: UInt128 = 1 &<< UInt128(sum)
            if seen & mark != 0, members[..<later].contains(where: { $0.key.hasSameBytes(as: key) }) { return true }
            seen |= mark
        }
        return false
    }
}

/// Why a document is not JSON, and at which byte.
public struct JSONError: Error, Sendable, Equatable {
    /// The cause of the error.
    public enum Reason: Sendable, Equatable {
        case endOfInput
        case unexpectedByte
        case invalidNumber
        case numberOutOfRange
        case invalidEscape
        case invalidUTF8
        case controlCharacter
        /// Beyond the depth, or another of the `JSONLimits`.
        case tooDeep
        case trailingBytes
    }

    public var reason: Reason
    /// Counted from 0.
    public var offset: Int

    public init(reason: Reason, offset: Int) {
        self.reason = reason
        self.offset = offset
    }
}
