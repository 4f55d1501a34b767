/// A value that crosses from node to node in the cluster's binary encoding.
///
/// A struct that only lists its fields is a `WireStruct`. Rules for the other conforming types:
/// - `encode` writes fields in a fixed order; `init(from:)` reads the same ones and trusts nothing.
/// - Each value takes at least one byte when it stands in a list (a list of empty values is refused by the reader).
/// - A type that may get more fields later writes itself with `WireWriter.record` and reads itself with
///   `WireReader.record`: a reader skips the fields at the end that it does not know, and sees `isAtEnd` where one is missing.
///   The arguments and the reply of a call are such a record already.
/// - Enums write a number that never changes its meaning and throw `WireError.unknownCase` for the others.
public protocol WireCodable: Sendable {
    /// Appends the value.
    func encode(to writer: inout WireWriter)
    /// Reads one value; total over all inputs.
    init(from reader: inout WireReader) throws(WireError)
}

extension WireCodable {
    /// The value's bytes.
    public func encoded() -> [UInt8] {
        var writer = WireWriter()
        encode(to: &writer)
        return writer.bytes
    }

    /// Reads the value from the beginning of the bytes; what follows it is ignored, like unknown fields of a record.
    public init(decoding bytes: [UInt8], limits: WireLimits = WireLimits()) throws(WireError) {
        var reader = WireReader(bytes, limits: limits)
        self = try reader.value()
    }
}
