/// The chunks of a WebP file (RFC 9649 2.3) or of one frame of its animation.
///
/// Total: any bytes give some chunks, in time linear in them. The last one may be cut short.
struct WebPChunks: Sequence, IteratorProtocol {
    struct Chunk {
        /// Its name of four letters as a number, highest first.
        let kind: Int
        /// All of it: name, length, content and what makes its length even.
        let range: Range<Int>
        let content: Range<Int>
    }

    private let bytes: [UInt8]
    private var offset: Int
    private let end: Int

    /// The chunks of a file.
    init(_ bytes: [UInt8]) {
        let length = bytes.little(4, 4) ?? 0
        self.init(bytes, in: 12..<Swift.max(12, Swift.min(bytes.count, 8 + length)))
    }

    /// The chunks within a stretch of it.
    init(_ bytes: [UInt8], in range: Range<Int>) {
        self.bytes = bytes
        offset = range.lowerBound
        end = Swift.min(range.upperBound, bytes.count)
    }

    mutating func next() -> Chunk? {
        guard offset + 8 <= end, let kind = bytes.big(offset, 4), let length = bytes.little(offset + 4, 4) else {
            return nil
        }
        let start = offset
        offset = Swift.min(end, start + 8 + length + length & 1)
        return Chunk(kind: kind, range: start..<offset, content: start + 8..<Swift.min(end, start + 8 + length))
    }

    static let lossy = PNGChunks.name("VP8 ")
    static let lossless = PNGChunks.name("VP8L")
    static let extended = PNGChunks.name("VP8X")
    static let alpha = PNGChunks.name("ALPH")
    static let frame = PNGChunks.name("ANMF")

    /// Builds the file header: `length` counts all that follows the number itself.
    static func header(length: Int) -> [UInt8] { Array("RIFF".utf8) + little(length) + Array("WEBP".utf8) }

    /// A number of four bytes, lowest first.
    static func little(_ number: Int) -> [UInt8] {
        [0, 8, 16, 24].map { UInt8(truncatingIfNeeded: number >> $0) }
    }
}
