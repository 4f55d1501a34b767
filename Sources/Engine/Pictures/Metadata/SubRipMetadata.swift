/// Blanks the lines that give a position in an SRT file. Drones write one beside each video.
enum SubRipMetadata {
    /// More than a line of telemetry has.
    private static let lineLimit = 4 << 10

    /// The first line is the number of a subtitle, and the second has its times.
    static func recognises(_ start: [UInt8]) -> Bool {
        let head = lines(of: start.prefix(67).drop { $0 >= 0x80 })
        guard head.count >= 2, head[0].allSatisfy({ (0x30...0x39).contains($0) }) else { return false }
        return Array(head[1]).has(" --> ", at: 12)
    }

    static func clean(_ file: MediaFile) throws {
        try file.forEachPiece(overlap: lineLimit) { piece, offset in
            for line in lines(of: piece[...]) where Position.isIn(Array(line)) {
                try file.blank(offset + line.startIndex..<offset + line.endIndex)
            }
        }
    }

    private static func lines(of text: ArraySlice<UInt8>) -> [ArraySlice<UInt8>] {
        text.split(whereSeparator: { $0 == 0x0A || $0 == 0x0D })
    }
}
