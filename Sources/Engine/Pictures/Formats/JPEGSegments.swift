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
