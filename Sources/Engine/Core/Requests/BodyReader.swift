/// Reads the members of a request body and gathers what is wrong with them, so that a client learns of all its mistakes at
/// once (400/50035). Unknown members are passed over. Call `finish()` after the last read.
///
/// Lengths count Unicode scalar values, as protocol 5.5 says.
public struct BodyReader: Sendable {
    /// The errors found so far.
    public var errors = FormErrors()

    private let object: JSONObject
    private let path: [String]

    /// A reader of a body, or of a value inside one at `path`. Anything but an object counts as one without members and
    /// is complained of.
    public init(_ body: JSON, path: [String] = []) {
        self.path = path
        if case .object(let object) = body {
            self.object = object
        } else {
            object = JSONObject()
            errors.add(path, code: "DICT_TYPE_CONVERT", message: "Only dictionaries may be used in a DictType")
        }
    }

    /// Throws the error that lists every complaint, if there are any.
    public func finish() throws(APIError) {
        try errors.check()
    }

    /// Adds a complaint about a member.
    public mutating func refuse(_ key: String, code: String, message: String) {
        errors.add(path + [key], code: code, message: message)
    }

    /// Adds a complaint about the whole of what is read here.
    mutating func refuse(code: String, message: String) {
        errors.add(path, code: code, message: message)
    }

    /// Adds the complaints of a reader of something inside this body.
    public mutating func merge(_ other: BodyReader) {
        errors.entries += other.errors.entries
    }

    /// Complains if the field is missing or null; gives its value otherwise.
    public mutating func require<Value>(_ key: String, _ field: BodyField<Value>) -> Value? {
        if let value = field.value { return value }
        // A value of the wrong type has been complained of already, and reads as missing.
        if object[key] == nil || object[key] == .null {
            refuse(key, code: "BASE_TYPE_REQUIRED", message: "This field is required")
        }
        return nil
    }

    /// Whether the body has this member, null or not.
    public func has(_ key: String) -> Bool {
        object[key] != nil
    }

    /// A member of any type.
    mutating func json(_ key: String) -> BodyField<JSON> {
        read(key) { value, _ in value }
    }

    /// Whether this member is a text of nothing but white space.
    func isBlank(_ key: String) -> Bool {
        object[key]?.stringValue?.withoutSpaceAround.isEmpty == true
    }

    /// A text of so many Unicode scalar values. One with a NUL, which no column can hold, is refused.
    public mutating func string(_ key: String, length: ClosedRange<Int>) -> BodyField<String> {
        read(key) { value, reader in reader.string(value, key).flatMap { reader.checked($0, key, length) } }
    }

    private mutating func string(_ value: JSON, _ key: String) -> String? {
        if let text = value.stringValue { return text }
        refuse(key, code: "STRING_TYPE_CONVERT", message: "Could not interpret the value as string.")
        return nil
    }

    private mutating func checked(_ text: String, _ key: String, _ length: ClosedRange<Int>) -> String? {
        // Bytes bound scalars from both sides, so that a long text is not counted in vain.
        let bytes = text.utf8.count
        let count = bytes <= length.upperBound * 4 && !text.isKnownASCII ? text.unicodeScalars.count : bytes
        guard length.contains(count) else {
            refuseLength(key, length)
            return nil
        }
        guard !text.contains(byte: 0) else {
            refuse(key, code: "BASE_TYPE_INVALID", message: "The text holds a character that cannot be stored.")
            return nil
        }
        return text
    }

    /// A name: white space around it is cut off, and something must be left that can be seen.
    public mutating func name(_ key: String, _ length: ClosedRange<Int>) -> BodyField<String> {
        let field = string(key, length: length)
        guard let text = field.value else { return field }
        guard !text.isInvisible else {
            refuse(key, code: "BASE_TYPE_REQUIRED", message: "This field is required")
            return .absent
        }
        return .value(text.withoutSpaceAround)
    }

    /// A name that need not be there: one of nothing but white space takes it away, as null does.
    public mutating func optionalName(_ key: String, _ length: ClosedRange<Int>) -> BodyField<String> {
        isBlank(key) ? .null : name(key, length)
    }

    /// A list of texts, each as `name` reads it.
    package mutating func names(_ key: String, count: ClosedRange<Int>, length: ClosedRange<Int>) -> BodyField<[String]>
    {
        let field = list(key, count: count)
        return field.map { elements in
            elements.enumerated().map { index, element in
                let place = String(index)
                return read(.object(JSONObject([.init(key: place, value: element)])), at: [key]) {
                    $0.require(place, $0.name(place, length)) ?? ""
                }
            }
        }
    }

    var hasErrors: Bool { !errors.entries.isEmpty }

    /// A text that is shown: white space around it is cut off before it is counted. A whole number is taken as its digits: bots
    /// send counts that way.
    mutating func text(_ key: String, length: ClosedRange<Int>) -> BodyField<String> {
        read(key) { value, reader in
            if let number = value.intValue { return String(number) }
            return reader.string(value, key).flatMap { reader.checked($0.withoutSpaceAround, key, length) }
        }
    }

    /// A whole number in a range.
    public mutating func integer(_ key: String, in range: ClosedRange<Int>) -> BodyField<Int> {
        read(key) { value, reader in
            guard let number = value.coercedInt else {
                reader.refuse(key, code: "NUMBER_TYPE_COERCE", message: "The value is not int.")
                return nil
            }
            if number < range.lowerBound {
                reader.refuse(
                    key, code: "NUMBER_TYPE_MIN",
                    message: "int value should be greater than or equal to \(range.lowerBound).")
                return nil
            }
            if number > range.upperBound {
                reader.refuse(
                    key, code: "NUMBER_TYPE_MAX",
                    message: "int value should be less than or equal to \(range.upperBound).")
                return nil
            }
            return number
        }
    }

    /// One of some whole numbers.
    public mutating func choice(_ key: String, of choices: [Int]) -> BodyField<Int> {
        read(key) { value, reader in
            guard let number = value.coercedInt, choices.contains(number) else {
                let list = choices.map(String.init).joined(separator: ", ")
                reader.refuse(key, code: "BASE_TYPE_CHOICES", message: "Value must be one of {\(list)}.")
                return nil
            }
            return number
        }
    }

    /// A truth value. It may be a string, as discord.py sends it for a prune.
    public mutating func bool(_ key: String) -> BodyField<Bool> {
        read(key) { value, reader in
            guard let truth = value.boolValue ?? value.stringValue.flatMap({ Bool($0.lowercased()) }) else {
                reader.refuse(key, code: "BOOLEAN_TYPE_CONVERT", message: "Must be either true or false.")
                return nil
            }
            return truth
        }
    }

    /// An id, as a string or a number.
    public mutating func snowflake(_ key: String) -> BodyField<Snowflake> {
        read(key) { value, reader in
            guard let id = value.snowflakeValue else {
                reader.refuse(key, code: "NUMBER_TYPE_COERCE", message: "The value is not snowflake.")
                return nil
            }
            return id
        }
    }

    /// A list of ids, each kept once, in the order given.
    public mutating func snowflakes(_ key: String, count: ClosedRange<Int>) -> BodyField<[Snowflake]> {
        switch list(key, count: count) {
        case .absent: return .absent
        case .null: return .null
        case .value(let elements):
            var seen: Set<Snowflake> = []
            var ids: [Snowflake] = []
            for (index, element) in elements.enumerated() {
                guard let id = element.snowflakeValue else {
                    errors.add(
                        path + [key, String(index)], code: "NUMBER_TYPE_COERCE", message: "The value is not snowflake.")
                    continue
                }
                if seen.insert(id).inserted { ids.append(id) }
            }
            return .value(ids)
        }
    }

    /// A set of permissions, as a decimal string or a number.
    public mutating func permissions(_ key: String) -> BodyField<Permissions> {
        read(key) { value, reader in
            guard let permissions = Permissions(json: value) else {
                reader.refuse(key, code: "BITFIELD_TYPE_CONVERT", message: "The value is not a set of permissions.")
                return nil
            }
            return permissions
        }
    }

    /// The beginning of the year 1. Python knows no earlier moment, and its libraries end the bot that is sent one.
    private static let earliestMoment = Timestamp(microseconds: -62_135_596_800_000_000)

    /// A moment in ISO 8601, from the year 1 on.
    public mutating func timestamp(_ key: String) -> BodyField<Timestamp> {
        read(key) { value, reader in
            guard let moment = value.stringValue.flatMap({ Timestamp(iso8601: $0) }), moment >= Self.earliestMoment
            else {
                reader.refuse(key, code: "DATE_TIME_TYPE_PARSE", message: "Could not parse. Should be ISO8601.")
                return nil
            }
            return moment
        }
    }

    /// A list of so many elements of any kind.
    public mutating func list(_ key: String, count: ClosedRange<Int>) -> BodyField<[JSON]> {
        read(key) { value, reader in
            guard let elements = value.arrayValue else {
                reader.refuse(key, code: "LIST_TYPE_CONVERT", message: "Only iterables may be used in a ListType")
                return nil
            }
            guard count.contains(elements.count) else {
                reader.refuseLength(key, count)
                return nil
            }
            return elements
        }
    }

    /// An object.
    public mutating func object(_ key: String) -> BodyField<JSON> {
        read(key) { value, reader in
            guard case .object = value else {
                reader.refuse(key, code: "DICT_TYPE_CONVERT", message: "Only dictionaries may be used in a DictType")
                return nil
            }
            return value
        }
    }

    /// An object inside the body, read by a reader of its own.
    public mutating func part<Value>(_ key: String, _ read: (inout BodyReader) -> Value) -> BodyField<Value> {
        let field = object(key)
        return field.map { self.read($0, at: [key], read) }
    }

    /// A list of so many objects, each read by a reader of its own. Reading stops when `errors` is full.
    public mutating func parts<Value>(
        _ key: String, count: ClosedRange<Int>, _ read: (inout BodyReader) -> Value
    ) -> BodyField<[Value]> {
        let field = list(key, count: count)
        return field.map { elements in
            var values: [Value] = []
            for (index, element) in elements.enumerated() where !errors.isFull {
                values.append(self.read(element, at: [key, String(index)], read))
            }
            return values
        }
    }

    private mutating func read<Value>(
        _ value: JSON, at place: [String], _ read: (inout BodyReader) -> Value
    ) -> Value {
        var inner = BodyReader(value, path: path + place)
        defer { errors.entries += inner.errors.entries }
        return read(&inner)
    }

    private mutating func refuseLength(_ key: String, _ range: ClosedRange<Int>) {
        if range.lowerBound == 0 {
            refuse(
                key, code: "BASE_TYPE_MAX_LENGTH", message: "Must be \(range.upperBound) or fewer in length.")
        } else {
            refuse(
                key, code: "BASE_TYPE_BAD_LENGTH",
                message: "Must be between \(range.lowerBound) and \(range.upperBound) in length.")
        }
    }

    private mutating func read<Value>(
        _ key: String, _ convert: (JSON, inout BodyReader) -> Value?
    ) -> BodyField<Value> {
        guard let value = object[key] else { return .absent }
        if value == .null { return .null }
        return convert(value, &self).map { .value($0) } ?? .absent
    }
}
