/// Reads the boxes of an ISO base media file (ISO/IEC 14496-12): MP4, QuickTime, HEIF and AVIF. The file is never held whole.
struct MediaBoxes {
    /// A box, with places in the file.
    struct Box {
        let kind: String
        let start: Int
        let content: Range<Int>
    }

    /// The most boxes and the most bytes that are read of one file. Beyond them, the rest of the file looks empty.
    static let limits = (boxes: 100_000, bytes: 32 << 20)

    let size: Int
    private let source: (Range<Int>) throws -> [UInt8]
    private var left = MediaBoxes.limits

    /// - Parameter source: gives the bytes of a range within the file.
    init(size: Int, source: @escaping (Range<Int>) throws -> [UInt8]) {
        self.size = size
        self.source = source
    }

    /// The first bytes of a range.
    mutating func bytes(_ range: Range<Int>, atMost limit: Int = .max) throws -> [UInt8] {
        let range = range.clamped(to: 0..<size).prefix(limit)
        guard range.count <= left.bytes, !range.isEmpty else { return [] }
        left.bytes -= range.count
        return try source(range)
    }

    /// The boxes that follow each other in a range, up to the first bytes that are none. A box that is cut off ends with the range.
    mutating func boxes(in range: Range<Int>) throws -> [Box] {
        var found: [Box] = []
        var start = range.lowerBound
        while left.boxes > 0, range.upperBound - start >= 8 {
            left.boxes -= 1
            let head = try bytes(start..<range.upperBound, atMost: 16)
            let (headSize, rest) = (head.big(0, 4) == 1 ? 16 : 8, range.upperBound - start)
            guard let stated = headSize == 16 ? head.big(8, 8) : head.big(0, 4), stated == 0 || stated >= headSize
            else { break }
            let end = start + (stated == 0 ? rest : min(stated, rest))
            found.append(Box(kind: Self.name(head[4..<8]), start: start, content: start + headSize..<end))
            start = end
        }
        return found
    }

    /// The first box at a path of kinds below a box.
    mutating func box(_ path: String..., in parent: Box) throws -> Box? {
        var box = parent
        for kind in path {
            guard let next = try boxes(in: box.content).first(where: { $0.kind == kind }) else { return nil }
            box = next
        }
        return box
    }

    /// The kind of content that a `hdlr` box announces.
    mutating func handler(_ box: Box?) throws -> String? {
        try box.map { Self.name(try bytes($0.content.dropFirst(8), atMost: 4)[...]) }
    }

    /// A four-character code, in Latin-1.
    static func name(_ bytes: ArraySlice<UInt8>) -> String {
        String(String.UnicodeScalarView(bytes.map(Unicode.Scalar.init)))
    }
}

extension [MediaBoxes.Box] {
    subscript(kind: String) -> Element? { first { $0.kind == kind } }
}
