/// The reader behind `JSON.parse`: one pass of recursive descent over contiguous bytes.
///
/// The buffer pointer is borrowed from the caller for the time of `parse` and never kept: the parser is a local value of
/// that function, and every value it makes owns its memory. Each access is preceded by a comparison with `end`, which is
/// the count of the buffer.
struct JSONParser {
    /// An error, with the keys and list positions that lead to the value in which it lies.
    struct Failure: Error {
        let error: JSONError
        let path: [String]
        /// Nil for a document that is not JSON.
        let exceeded: Limit?
    }

    enum Limit { case depth, values, keys, bytes }

    private let bytes: UnsafeBufferPointer<UInt8>
    private let end: Int
    private let limits: JSONLimits
    private var position = 0
    private var depth = 0
    private var values = 0
    private var pictureBytes = 0
    /// Filled while an error unwinds, so the innermost key comes first.
    private var failedPath: [String] = []
    private var exceeded: Limit?
    private var repairsStrings = false
    private var isRepaired = false

    static func parse(_ bytes: some Collection<UInt8>, limits: JSONLimits) -> Result<JSON, Failure> {
        bytes.withContiguousStorageIfAvailable { parse(buffer: $0, limits: limits) }
            ?? Array(bytes).withUnsafeBufferPointer { parse(buffer: $0, limits: limits) }
    }

    static func parse(repairing bytes: ArraySlice<UInt8>) throws(JSONError) -> (json: JSON, isRepaired: Bool) {
        try bytes.withUnsafeBufferPointer { buffer throws(JSONError) in
            var parser = JSONParser(bytes: buffer, limits: .default)
            parser.repairsStrings = true
            let json = try parser.document()
            return (json, parser.isRepaired)
        }
    }

    private static func parse(buffer: UnsafeBufferPointer<UInt8>, limits: JSONLimits) -> Result<JSON, Failure> {
        var parser = JSONParser(bytes: buffer, limits: limits)
        do throws(JSONError) {
            return .success(try parser.document())
        } catch {
            return .failure(Failure(error: error, path: parser.failedPath.reversed(), exceeded: parser.exceeded))
        }
    }

    private init(bytes: UnsafeBufferPointer<UInt8>, limits: JSONLimits) {
        self.bytes = bytes
        end = bytes.count
        self.limits = limits
    }

    private mutating func document() throws(JSONError) -> JSON {
        skipWhiteSpace()
        let value = try value()
        skipWhiteSpace()
        guard position == end else { throw error(.trailingBytes) }
        try checkSize()
        return value
    }

    @inline(__always)
    private mutating func checkSize() throws(JSONError) {
        guard position - pictureBytes <= limits.bytes else { throw error(beyond: .bytes) }
    }

    private mutating func error(beyond limit: Limit) -> JSONError {
        exceeded = limit
        return error(.tooDeep)
    }

    private func error(_ reason: JSONError.Reason) -> JSONError {
        JSONError(reason: reason, offset: position)
    }

    @inline(__always)
    private mutating func skipWhiteSpace() {
        while position < end {
            switch bytes[position] {
            case 0x20, 0x0A, 0x0D, 0x09: position += 1
            default: return
            }
        }
    }

    private mutating func value() throws(JSONError) -> JSON {
        guard position < end else { throw error(.endOfInput) }
        guard values < limits.values else { throw error(beyond: .values) }
        values += 1
        switch bytes[position] {
        case UInt8(ascii: "\""):
            return .string(try string())
        case UInt8(ascii: "{"):
            return .object(try object())
        case UInt8(ascii: "["):
            return .array(try array())
        case UInt8(ascii: "-"), 0x30...0x39:
            return .number(try number())
        case UInt8(ascii: "t"):
            try literal("true")
            return .bool(true)
        case UInt8(ascii: "f"):
            try literal("false")
            return .bool(false)
        case UInt8(ascii: "n"):
            try literal("null")
            return .null
        default:
            throw error(.unexpectedByte)
        }
    }

    private mutating func literal(_ text: StaticString) throws(JSONError) {
        for index in 0..<text.utf8CodeUnitCount {
            guard position < end else { throw error(.endOfInput) }
            // The index is below the literal's own count.
            guard bytes[position] == text.utf8Start[index] else { throw error(.unexpectedByte) }
            position += 1
        }
    }

    private mutating func descend() throws(JSONError) {
        guard depth < limits.depth else { throw error(beyond: .depth) }
        depth += 1
        position += 1
        skipWhiteSpace()
    }

    private mutating func object() throws(JSONError) -> JSONObject {
        try descend()
        var members: [JSONObject.Member] = []
        if position < end, bytes[position] == UInt8(ascii: "}") {
            position += 1
            depth -= 1
            return JSONObject()
        }
        while true {
            guard position < end else { throw error(.endOfInput) }
            guard bytes[position] == UInt8(ascii: "\"") else { throw error(.unexpectedByte) }
            guard members.count < limits.keys else { throw error(beyond: .keys) }
            let key = try string()
            skipWhiteSpace()
            guard position < end else { throw error(.endOfInput) }
            guard bytes[position] == UInt8(ascii: ":") else { throw error(.unexpectedByte) }
            position += 1
            skipWhiteSpace()
            members.append(JSONObject.Member(key: key, value: try value(of: key)))
            if try closes(with: UInt8(ascii: "}")) { return JSONObject(members) }
        }
    }

    private mutating func value(of key: String) throws(JSONError) -> JSON {
        let start = position
        do throws(JSONError) {
            let value = try value()
            if depth == 1, !limits.pictureKeys.isEmpty, case .string(let text) = value,
                limits.isPicture(text, under: key)
            {
                pictureBytes += position - start
            }
            try checkSize()
            return value
        } catch {
            failedPath.append(key)
            throw error
        }
    }

    private mutating func array() throws(JSONError) -> [JSON] {
        try descend()
        var elements: [JSON] = []
        if position < end, bytes[position] == UInt8(ascii: "]") {
            position += 1
            depth -= 1
            return elements
        }
        while true {
            do throws(JSONError) {
                elements.append(try value())
            } catch {
                failedPath.append(String(elements.count))
                throw error
            }
            if try closes(with: UInt8(ascii: "]")) { return elements }
        }
    }

    /// Reads what follows a member or an element: the closing byte (true) or a comma with the white space behind it.
    private mutating func closes(with closing: UInt8) throws(JSONError) -> Bool {
        skipWhiteSpace()
        guard position < end else { throw error(.endOfInput) }
        let byte = bytes[position]
        if byte == closing {
            position += 1
            depth -= 1
            return true
        }
        guard byte == UInt8(ascii: ",") else { throw error(.unexpectedByte) }
        position += 1
        skipWhiteSpace()
        return false
    }
}

// MARK: - Strings

extension JSONParser {
    private mutating func string() throws(JSONError) -> String {
        position += 1
        let start = position
        while position < end {
            let byte = bytes[position]
            if byte == UInt8(ascii: "\"") {
                let text = try text(of: UnsafeBufferPointer(rebasing: bytes[start..<position]), from: start)
                position += 1
                return text
            }
            if byte == UInt8(ascii: "\\") || byte < 0x20 { return try escapedString(from: start) }
            position += 1
        }
        throw error(.endOfInput)
    }

    private mutating func text(of bytes: some Collection<UInt8>, from start: Int) throws(JSONError) -> String {
        if let text = String(checkingUTF8: bytes) { return text }
        try repair(or: JSONError(reason: .invalidUTF8, offset: start))
        return String(decoding: bytes, as: UTF8.self)
    }

    /// Notes that the caller mends a string, or throws if this parser refuses such strings.
    private mutating func repair(or error: JSONError) throws(JSONError) {
        guard repairsStrings else { throw error }
        isRepaired = true
    }

    private mutating func escapedString(from start: Int) throws(JSONError) -> String {
        var buffer = Array(bytes[start..<position])
        while position < end {
            let byte = bytes[position]
            position += 1
            if byte == UInt8(ascii: "\"") { return try text(of: buffer, from: start) }
            if byte == UInt8(ascii: "\\") {
                try escape(into: &buffer)
            } else if byte >= 0x20 {
                buffer.append(byte)
            } else {
                let refusal = JSONError(reason: .controlCharacter, offset: position - 1)
                guard byte == 0 else { throw refusal }
                try repair(or: refusal)
            }
        }
        throw error(.endOfInput)
    }

    private mutating func escape(into buffer: inout [UInt8]) throws(JSONError) {
        guard position < end else { throw error(.endOfInput) }
        let byte = bytes[position]
        position += 1
        switch byte {
        case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): buffer.append(byte)
        case UInt8(ascii: "b"): buffer.append(0x08)
        case UInt8(ascii: "f"): buffer.append(0x0C)
        case UInt8(ascii: "n"): buffer.append(0x0A)
        case UInt8(ascii: "r"): buffer.append(0x0D)
        case UInt8(ascii: "t"): buffer.append(0x09)
        case UInt8(ascii: "u"):
            let scalar = try unicodeEscape()
            if scalar == "\0", repairsStrings { isRepaired = true } else { buffer.append(contentsOf: scalar.utf8) }
        default:
            position -= 1
            throw error(.invalidEscape)
        }
    }

    /// Reads the digits of `\uXXXX`, and of the second half where the first is a high surrogate.
    private mutating func unicodeEscape() throws(JSONError) -> Unicode.Scalar {
        let first = try hexadecimalUnit()
        if let scalar = Unicode.Scalar(first) { return scalar }
        let next = position
        if first < 0xDC00, end - position >= 2, bytes[position] == UInt8(ascii: "\\"),
            bytes[position + 1] == UInt8(ascii: "u")
        {
            position += 2
            let second = try hexadecimalUnit()
            if (0xDC00...0xDFFF).contains(second),
                let scalar = Unicode.Scalar(0x10000 + ((first - 0xD800) << 10 | (second - 0xDC00)))
            {
                return scalar
            }
        }
        try repair(or: error(first < 0xDC00 && end - next < 2 ? .endOfInput : .invalidEscape))
        position = next
        return "\u{FFFD}"
    }

    private mutating func hexadecimalUnit() throws(JSONError) -> UInt32 {
        var unit: UInt32 = 0
        for _ in 0..<4 {
            guard position < end else { throw error(.endOfInput) }
            guard let digit = bytes[position].hexDigitValue else { throw error(.invalidEscape) }
            unit = unit << 4 | UInt32(digit)
            position += 1
        }
        return unit
    }
}

// MARK: - Numbers

extension JSONParser {
    private mutating func number() throws(JSONError) -> JSONNumber {
        let start = position
        let negative = bytes[position] == UInt8(ascii: "-")
        if negative { position += 1 }
        var magnitude: UInt64 = 0
        var exact = true
        let firstDigit = position
        while position < end, let digit = digit(bytes[position]) {
            let (product, overflow) = magnitude.multipliedReportingOverflow(by: 10)
            let (sum, carry) = product.addingReportingOverflow(UInt64(digit))
            if overflow || carry { exact = false }
            magnitude = sum
            position += 1
        }
        let digits = position - firstDigit
        guard digits > 0 else { throw error(position < end ? .invalidNumber : .endOfInput) }
        guard digits == 1 || bytes[firstDigit] != 0x30 else { throw error(.invalidNumber) }
        if position < end, bytes[position] == UInt8(ascii: ".") {
            position += 1
            try digitRun()
            exact = false
        }
        if position < end, bytes[position] | 0x20 == UInt8(ascii: "e") {
            position += 1
            if position < end, bytes[position] == UInt8(ascii: "+") || bytes[position] == UInt8(ascii: "-") {
                position += 1
            }
            try digitRun()
            exact = false
        }
        if exact {
            if !negative { return magnitude <= UInt64(Int64.max) ? .integer(Int64(magnitude)) : .unsigned(magnitude) }
            if magnitude <= UInt64(Int64.max) { return .integer(-Int64(magnitude)) }
            if magnitude == 1 << 63 { return .integer(.min) }
        }
        let text = String(decoding: UnsafeBufferPointer(rebasing: bytes[start..<position]), as: UTF8.self)
        guard let value = Double(text), value.isFinite else {
            throw JSONError(reason: .numberOutOfRange, offset: start)
        }
        return .double(value)
    }

    private mutating func digitRun() throws(JSONError) {
        let start = position
        while position < end, digit(bytes[position]) != nil { position += 1 }
        guard position > start else { throw error(position < end ? .invalidNumber : .endOfInput) }
    }

    @inline(__always)
    private func digit(_ byte: UInt8) -> UInt8? {
        let value = byte &- 0x30
        return value < 10 ? value : nil
    }
}
