/// The part of CBOR (RFC 8949) that authenticators write: definite lengths, and neither tags nor floats.
package enum CBOR: Hashable, Sendable {
    case integer(Int)
    case bytes([UInt8])
    case text(String)
    case array([CBOR])
    case map([CBOR: CBOR])
    /// False, true, null and the like.
    case simple(Int)

    private static let depthLimit = 8

    /// Reads the first value, and ignores what follows it. Nil if it is malformed or nested more than eight deep.
    package init?(prefixOf bytes: ArraySlice<UInt8>) {
        var rest = bytes
        guard let value = Self.read(&rest, depth: 0) else { return nil }
        self = value
    }

    package subscript(key: CBOR) -> CBOR? {
        if case .map(let entries) = self { entries[key] } else { nil }
    }

    package var bytesValue: [UInt8]? {
        if case .bytes(let bytes) = self { bytes } else { nil }
    }

    private static func read(_ rest: inout ArraySlice<UInt8>, depth: Int) -> CBOR? {
        guard depth <= depthLimit, let head = rest.popFirst(), let number = argument(of: head, &rest) else {
            return nil
        }
        switch head >> 5 {
        case 0: return .integer(number)
        case 1: return .integer(-1 - number)
        case 2: return take(number, &rest).map { .bytes(Array($0)) }
        case 3: return take(number, &rest).map { .text(String(decoding: $0, as: UTF8.self)) }
        case 4:
            var elements: [CBOR] = []
            for _ in 0..<number {
                guard let element = read(&rest, depth: depth + 1) else { return nil }
                elements.append(element)
            }
            return .array(elements)
        case 5:
            var entries: [CBOR: CBOR] = [:]
            for _ in 0..<number {
                guard let key = read(&rest, depth: depth + 1), let value = read(&rest, depth: depth + 1),
                    entries.updateValue(value, forKey: key) == nil
                else { return nil }
            }
            return .map(entries)
        case 7 where head & 0x1F < 24: return .simple(number)
        default: return nil
        }
    }

    /// A value's number or length: the low five bits of its first byte, or the 1, 2, 4 or 8 bytes that they announce.
    private static func argument(of head: UInt8, _ rest: inout ArraySlice<UInt8>) -> Int? {
        let low = Int(head & 0x1F)
        if low < 24 { return low }
        guard low < 28, let bytes = take(1 << (low - 24), &rest) else { return nil }
        return Int(exactly: bytes.reduce(UInt64(0)) { $0 << 8 | UInt64($1) })
    }

    private static func take(_ count: Int, _ rest: inout ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
        guard count <= rest.count else { return nil }
        defer { rest = rest.dropFirst(count) }
        return rest.prefix(count)
    }
}
