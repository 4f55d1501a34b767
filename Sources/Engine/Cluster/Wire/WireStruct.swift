/// A struct whose wire form is its stored properties, in the order in which they are declared. The compiler writes its coders.
///
/// Each property must be `WireCodable`, and is read with its own checks and limits. Moving or retyping a property changes the
/// format. These coders are slower than hand-written ones, so frequent values keep theirs (docs/internals/wire.md).
public protocol WireStruct: WireCodable, Codable {
    /// Whether the fields stand in a record (`WireWriter.record`).
    static var isRecord: Bool { get }
    /// Refuses a value that has just been read, if no honest peer sends it.
    func validate() throws(WireError)
}

extension WireStruct {
    /// No record.
    public static var isRecord: Bool { false }

    /// Accepts every value.
    public func validate() throws(WireError) {}

    /// Writes the properties in order.
    public func encode(to writer: inout WireWriter) {
        guard Self.isRecord else { return PositionalEncoder.write(self, to: &writer) }
        writer.record { PositionalEncoder.write(self, to: &$0) }
    }

    /// Reads the properties in order. None may be missing.
    public init(from reader: inout WireReader) throws(WireError) {
        if Self.isRecord {
            self = try reader.record { fields throws(WireError) in try PositionalDecoder.read(from: &fields) }
        } else {
            self = try PositionalDecoder.read(from: &reader)
        }
        try validate()
    }
}

/// A `WireStruct` that is written as a record, so that a reader skips fields that a later release adds.
public protocol WireRecord: WireStruct {}

extension WireRecord {
    /// A record.
    public static var isRecord: Bool { true }
}

/// A value with a hand-written coder that can be a property of a `WireStruct`, for which the compiler demands `Codable`.
public protocol WireField: WireCodable, Codable {}

extension WireField {
    /// Gives other encoders the wire form as bytes. A `WireStruct` does not come this way.
    public func encode(to encoder: any Encoder) throws { try encoded().encode(to: encoder) }
    /// Reads those bytes.
    public init(from decoder: any Decoder) throws { try self.init(decoding: [UInt8](from: decoder)) }
}
