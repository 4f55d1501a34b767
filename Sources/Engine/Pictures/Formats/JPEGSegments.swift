/// The segments of a JPEG file (ITU T.81 B.1), from the first one behind its start to its end; what follows that is not looked
/// at. Like decoders it passes over what stands between segments and is none.
///
/// Total: any bytes give some segments, in time linear in them. The last one may be cut short.
struct JPEGSegments: Sequence, IteratorProtocol {
    struct Segment {
        /// The second byte of its marker.
        let marker: UInt8
        /// All of it: marker, length and content, and behind a scan's header the scan itself.
        let range: Range<Int>
        /// The segment's payload, without marker and length.
        let content: Range<Int>

        /// Whether its content begins with a text; what follows the segment does not count.
        func begins(with text: StaticString, in bytes: [UInt8]) -> Bool {
            content.count >= text.utf8CodeUnitCount && bytes.has(text, at: content.lowerBound)
        }

        var isScan: Bool { marker == 0xDA }
        /// SOF0 to SOF15, without DHT, JPG and DAC, which lie among them.
        var isFrameHeader: Bool { (0xC0...0xCF).contains(marker) && ![0xC4, 0xC8, 0xCC].contains(marker) }
    }

    private let bytes: [UInt8]
    private var offset = 2
    private var isOver = false

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    mutating func next() -> Segment? {
        guard !isOver, let start = nextMarker(from: offset) else { return nil }
        let marker = bytes[start + 1]
        // The end, restarts and others that stand alone.
        if marker == 0x01 || (0xD0...0xD9).contains(marker) {
            isOver = marker == 0xD9
            offset = start + 2
            return Segment(marker: marker, range: start..<offset, content: offset..<offset)
        }
        guard let length = bytes.big(start + 2, 2), length >= 2 else { return nil }
        let end = Swift.min(bytes.count, start + 2 + length)
        offset = marker == 0xDA ? nextMarker(from: end, inScan: true) ?? bytes.count : end
        return Segment(marker: marker, range: start..<offset, content: Swift.min(start + 4, end)..<end)
    }

    /// The offset of the next marker's 0xFF; within a scan stuffed zeros and restarts belong to the data.
    private func nextMarker(from start: Int, inScan: Bool = false) -> Int? {
        var offset = start
        while offset + 1 < bytes.count {
            if bytes[offset] == 0xFF {
                let next = bytes[offset + 1]
                if next != 0, next != 0xFF, !inScan || !(0xD0...0xD7).contains(next) { return offset }
            }
            offset += 1
        }
        return nil
    }
}

/// The fields of a JPEG's frame header (ITU T.81 B.2.2).
struct JPEGFrame {
    let width: Int
    let height: Int
    /// Samples of all components, in whole blocks.
    let samples: Int
    /// Whether it comes in several passes over the picture by its kind.
    let isProgressive: Bool

    /// Nil for a header that is cut short.
    init?(_ segment: JPEGSegments.Segment, of bytes: [UInt8]) {
        let start = segment.content.lowerBound
        guard segment.content.count >= 5, let height = bytes.big(start + 1, 2), let width = bytes.big(start + 3, 2)
        else {
            return nil
        }
        (self.width, self.height) = (width, height)
        isProgressive = segment.marker & 3 == 2
        let sampling = (0..<(bytes.big(start + 5, 1) ?? 0)).compactMap { component in
            bytes.big(start + 7 + 3 * component, 1).map { (Swift.max(1, $0 >> 4), Swift.max(1, $0 & 15)) }
        }
        let (across, down) = sampling.reduce((1, 1)) { (Swift.max($0.0, $1.0), Swift.max($0.1, $1.1)) }
        samples = sampling.reduce(0) { sum, factors in
            let columns = (width * factors.0 / across + 15) / 8 * 8
            let rows = (height * factors.1 / down + 15) / 8 * 8
            return sum + columns * rows
        }
    }
}
