/// Reads the properties that synthesised `Codable` asks for; the counterpart of `PositionalEncoder`.
///
/// Each is read by `WireReader.value`, so the reader's limits hold, and every failure is a `WireError`.
final class PositionalDecoder: Decoder {
    private static let unsupported = WireError.malformed("a property without a wire form")

    private var reader: WireReader

    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }

    private init(_ reader: WireReader) { self.reader = reader }

    static func read<Value: WireStruct>(from reader: inout WireReader) throws(WireError) -> Value {
        let decoder = PositionalDecoder(reader)
        defer { reader = decoder.reader }
        do { return try Value(from: decoder) } catch { throw error as? WireError ?? unsupported }
    }

    func container<Key>(keyedBy type: Key.Type) -> KeyedDecodingContainer<Key> {
        KeyedDecodingContainer(Fields(decoder: self))
    }

    func unkeyedContainer() throws -> any UnkeyedDecodingContainer { throw Self.unsupported }
    func singleValueContainer() throws -> any SingleValueDecodingContainer { throw Self.unsupported }

    private struct Fields<Key: CodingKey>: KeyedDecodingContainerProtocol {
        let decoder: PositionalDecoder
        var codingPath: [any CodingKey] { [] }
        var allKeys: [Key] { [] }

        func contains(_ key: Key) -> Bool { true }

        /// Reads the byte before an optional property. It is asked once for each.
        func decodeNil(forKey key: Key) throws -> Bool { try !decoder.reader.bool() }

        func decode<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value {
            guard let type = type as? any WireCodable.Type, let value = try decoder.reader.value(type) as? Value else {
                throw unsupported
            }
            return value
        }

        func nestedContainer<Nested>(keyedBy type: Nested.Type, forKey key: Key) throws -> KeyedDecodingContainer<
            Nested
        > {
            throw unsupported
        }
        func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer { throw unsupported }
        func superDecoder() throws -> any Decoder { throw unsupported }
        func superDecoder(forKey key: Key) throws -> any Decoder { throw unsupported }
    }
}
