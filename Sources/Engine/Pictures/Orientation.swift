/// How a stored picture has to be turned to stand upright: the values of Exif's tag 0x0112.
public enum Orientation: Int, Sendable, Hashable, CaseIterable {
    case upright = 1
    case mirror, halfTurn, flip
    /// Along the diagonal from the top left.
    case transpose
    /// Clockwise.
    case quarterTurn
    /// Along the other diagonal.
    case transverse
    /// Counterclockwise.
    case quarterTurnBack

    /// Whether width and height change places.
    var swapsSides: Bool { rawValue >= 5 }

    /// Reads the Exif block at the start of a JPEG or PNG file. Browsers turn no other format by it.
    init?(picture bytes: [UInt8], format: ImageHeader.Format) {
        var exif: Range<Int>?
        if format == .jpeg {
            let found = JPEGSegments(bytes).first {
                $0.isScan || $0.marker == 0xE1 && $0.begins(with: "Exif\0\0", in: bytes)
            }
            exif = found?.isScan == false ? found?.content.dropFirst(6) : nil
        } else if format == .png {
            let found = PNGChunks(bytes).first { $0.kind == PNGChunks.exif || $0.kind == PNGChunks.data }
            exif = found?.kind == PNGChunks.exif ? found?.content : nil
        }
        guard let exif else { return nil }
        self.init(tiff: Array(bytes[exif]))
    }

    /// Reads the tag of a TIFF block, which is what Exif is (TIFF 6.0, 2); nil if it says none.
    init?(tiff bytes: [UInt8]) {
        let isBig = bytes.has("MM", at: 0)
        guard isBig || bytes.has("II", at: 0) else { return nil }
        func number(_ offset: Int, _ count: Int) -> Int? {
            isBig ? bytes.big(offset, count) : bytes.little(offset, count)
        }
        guard number(2, 2) == 42, let directory = number(4, 4), let entries = number(directory, 2) else { return nil }
        for entry in 0..<entries {
            let start = directory + 2 + 12 * entry
            guard let tag = number(start, 2) else { return nil }
            guard tag == 0x0112 else { continue }
            guard let value = number(start + 8, 2), let orientation = Orientation(rawValue: value) else { return nil }
            self = orientation
            return
        }
        return nil
    }

    /// A TIFF block that says this and nothing else.
    var tiff: [UInt8] {
        // Byte order and 42, the directory at 8; one entry: tag, type SHORT, one value, the value; no further directory.
        Array("MM".utf8) + [0, 42, 0, 0, 0, 8, 0, 1, 1, 0x12, 0, 3, 0, 0, 0, 1, 0, UInt8(rawValue), 0, 0, 0, 0, 0, 0]
    }
}
