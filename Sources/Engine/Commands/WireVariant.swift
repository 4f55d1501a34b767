import FluxCluster

extension WireWriter {
    /// Writes a case of an enum: its number, which never changes its meaning, and then its values.
    /// - Parameter version: the first wire version that knows the case.
    package mutating func variant<each Value: WireCodable>(
        _ number: UInt8, _ values: repeat each Value, since version: WireVersion = .oldest
    ) {
        require(version)
        byte(number)
        repeat (each values).encode(to: &self)
    }
}

extension WireReader {
    /// Reads a case of an enum whose raw value is one byte. An unknown number throws `unknownCase`.
    package mutating func numbered<Case: RawRepresentable<UInt8>>() throws(WireError) -> Case {
        let number = try byte()
        guard let known = Case(rawValue: number) else { throw .unknownCase(UInt64(number)) }
        return known
    }
}
