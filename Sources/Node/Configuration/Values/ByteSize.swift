/// Sizes in bytes as people write them: `25 MiB`. `25 MB`, `25Mi` and `25M` are the same, as for Postgres: as a limit it then lets
/// through what either unit would.
package enum ByteSize {
    private static let units: [(name: String, bytes: Int)] = [
        ("GiB", 1 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10), ("B", 1),
    ]
    private static let names: [String: Int] = [
        "b": 1, "byte": 1, "bytes": 1, "k": 1 << 10, "kb": 1 << 10, "kib": 1 << 10, "m": 1 << 20, "mb": 1 << 20,
        "mib": 1 << 20, "g": 1 << 30, "gb": 1 << 30, "gib": 1 << 30, "ki": 1024, "mi": 1_048_576, "gi": 1_073_741_824,
    ]

    /// Bytes of a text, or nil.
    package static func parse(_ text: String) -> Int? {
        Quantity.parse(text, units: names, bare: 1)
    }

    /// The text with the largest unit that loses nothing.
    package static func text(_ bytes: Int) -> String {
        let unit = units.first { bytes % $0.bytes == 0 && bytes >= $0.bytes } ?? ("B", 1)
        return "\(bytes / unit.bytes) \(unit.name)"
    }
}
