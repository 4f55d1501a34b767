/// The chunks of a PNG file (PNG 3rd edition, 5.3) up to and with its end; what follows that is not looked at.
///
/// Total: any bytes give some chunks, in time linear in them. The last one may be cut short.
package struct PNGChunks: Sequence, IteratorProtocol {
    package struct Chunk {
        /// Its name of four letters as a number, highest first.
        let kind: Int
        /// All of it: length, name, content and checksum.
        let range: Range<Int>
        let content: Range<Int>

        /// Whether a picture cannot be shown without it: the first letter is a capital.
        var isCritical: Bool { kind >> 24 & 0x20 == 0 }
    }

    private let bytes: [UInt8]
    private var offset = 8
    private var isOver = false

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    package mutating func next() -> Chunk? {
        guard !isOver, let length = bytes.big(offset, 4), let kind = bytes.big(offset + 4, 4) else { return nil }
        let start = offset
        offset = Swift.min(bytes.count, start + 12 + length)
        isOver = kind == Self.end
        return Chunk(
            kind: kind, range: start..<offset, content: start + 8..<Swift.min(bytes.count, start + 8 + length))
    }

    static let header = name("IHDR")
    static let data = name("IDAT")
    static let end = name("IEND")
    static let animation = name("acTL")
    static let exif = name("eXIf")

    /// A name of four letters as a number.
    static func name(_ text: StaticString) -> Int {
        text.withUTF8Buffer { $0.reduce(0) { $0 << 8 | Int($1) } }
    }

    /// A whole chunk.
    package static func write(_ name: StaticString, _ content: [UInt8]) -> [UInt8] {
        let body = name.withUTF8Buffer { Array($0) } + content
        return big(content.count) + body + big(Int(checksum(body)))
    }

    static func big(_ number: Int) -> [UInt8] {
        [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: number >> $0) }
    }

    /// The CRC of annex D, bit by bit: what we write ourselves is short.
    private static func checksum(_ bytes: [UInt8]) -> UInt32 {
        var sum = UInt32.max
        for byte in bytes {
            sum ^= UInt32(byte)
            for _ in 0..<8 { sum = sum.isMultiple(of: 2) ? sum / 2 : (sum / 2) ^ 0xEDB8_8320 }
        }
        return ~sum
    }
}
