/// Writes the properties that synthesised `Codable` hands it, each in its own wire form and without its name.
final class PositionalEncoder: Encoder {
    private var writer = WireWriter(capacity: 0)

    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }

    static func write(_ value: some WireStruct, to writer: inout WireWriter) {
        let encoder = PositionalEncoder()
        // Swapped, because a copy would copy all that has been written.
        swap(&encoder.writer, &writer)
        defer { swap(&encoder.writer, &writer) }
        do { try value.encode(to: encoder) } catch { unsupported("\(error)") }
    }

    /// Only a declaration can lead here, never a value or an input, so a type's first test finds it.
    private static func unsupported(_ what: String = #function) -> Never {
        preconditionFailure("A WireStruct needs synthesised Codable, and WireCodable properties: \(what)")
    }

    func container<Key>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
        KeyedEncodingContainer(Fields(encoder: self))
    }

    func unkeyedContainer() -> any UnkeyedEncodingContainer { Self.unsupported() }
    func singleValueContainer() -> any SingleValueEncodingContainer { Self.unsupported() }

    private struct Fields<Key: CodingKey>: KeyedEncodingContainerProtocol {
        let encoder: PositionalEncoder
        var codingPath: [any CodingKey] { [] }

        func encode<Value: Encodable>(_ value: Value, forKey key: Key) {
            guard let value = value as? any WireCodable else { unsupported(key.stringValue) }
            value.encode(to: &encoder.writer)
        }

        func encodeIfPresent<Value: Encodable>(_ value: Value?, forKey key: Key) {
            encoder.writer.bool(value != nil)
            if let value { encode(value, forKey: key) }
        }

        // The library's defaults for these types write nothing for nil, and win over the generic function.
        func encodeIfPresent(_ value: Bool?, forKey key: Key) { encoder.writer.optional(value) }
        func encodeIfPresent(_ value: String?, forKey key: Key) { encoder.writer.optional(value) }
        func encodeIfPresent(_ value: Double?, forKey key: Key) { encoder.writer.optional(value) }
        func encodeIfPresent(_ value: Int?, forKey key: Key) { encoder.writer.optional(value) }
        func encodeIfPresent(_ value: Int32?, forKey key: Key) { encoder.writer.optional(value) }
        func encodeIfPresent(_ value: Int64?, forKey key: Key) { encoder.writer.optional(value) }
        func encodeIfPresent(_ value: UInt8?, forKey key: Key) { encoder.writer.optional(value) }
        func encodeIfPresent(_ value: UInt16?, forKey key: Key) { encoder.writer.optional(value) }
        func encodeIfPresent(_ value: UInt32?, forKey key: Key) { encoder.writer.optional(value) }
        func encodeIfPresent(_ value: UInt64?, forKey key: Key) { encoder.writer.optional(value) }

        func encodeNil(forKey key: Key) { unsupported() }
        func nestedContainer<Nested>(keyedBy type: Nested.Type, forKey key: Key) -> KeyedEncodingContainer<Nested> {
            unsupported()
        }
        func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer { unsupported() }
        func superEncoder() -> any Encoder { unsupported() }
        func superEncoder(forKey key: Key) -> any Encoder { unsupported() }
    }
}
