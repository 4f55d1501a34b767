/// A picture file without what cameras and programs wrote about it: where and when it was taken and with what (Exif, XMP, IPTC),
/// comments, previews, and whatever hangs behind its end.
///
/// The picture itself is not decoded and not changed: some stretches of the file stay, a few bytes are written anew. Colour
/// profiles stay, and so does the orientation, alone in an Exif block of its own: browsers turn JPEG and PNG by it. In WebP they do
/// not look at it, and what nobody looks at goes.
public struct CleanPicture: Sendable, Hashable {
    /// A part of the cleaned file.
    public enum Piece: Sendable, Hashable {
        /// A stretch of the original.
        case kept(Range<Int>)
        /// Bytes in place of others.
        case written([UInt8])

        /// Bytes in the cleaned file.
        public var count: Int {
            switch self {
            case .kept(let range): range.count
            case .written(let bytes): bytes.count
            }
        }
    }

    /// The cleaned file from its beginning to its end.
    public private(set) var pieces: [Piece] = []
    /// How browsers turn it.
    public private(set) var orientation = Orientation.upright

    /// Cleans a file; nil if it is of none of the four formats or not sound enough to tell its parts.
    public init?(_ bytes: [UInt8]) {
        switch ImageHeader.format(of: bytes) {
        case .jpeg: cleanJPEG(bytes)
        case .png: cleanPNG(bytes)
        case .gif: cleanGIF(bytes)
        case .webp: cleanWebP(bytes)
        case nil: return nil
        }
        if pieces.isEmpty || pieces.count > Self.pieceLimit { return nil }
    }

    /// More pieces than any real picture has, so that one made for it costs neither much memory nor many reads.
    private static let pieceLimit = 10_000

    /// The cleaned file, from the original's bytes.
    public func bytes(from original: [UInt8]) -> [UInt8] {
        pieces.reduce(into: []) { cleaned, piece in
            switch piece {
            case .kept(let range): cleaned += original[range]
            case .written(let bytes): cleaned += bytes
            }
        }
    }

    /// Adds a stretch, to the one before where it follows it.
    private mutating func keep(_ range: Range<Int>) {
        if case .kept(let last)? = pieces.last, last.upperBound == range.lowerBound {
            pieces[pieces.count - 1] = .kept(last.lowerBound..<range.upperBound)
        } else if !range.isEmpty {
            pieces.append(.kept(range))
        }
    }

    private mutating func write(_ bytes: [UInt8]) { pieces.append(.written(bytes)) }

    // MARK: JPEG

    /// Of the application segments only those stay that say how to read the picture: JFIF without its preview, Adobe's, and colour
    /// profiles. Cameras put previews and whole films behind the end, with data of their own.
    private mutating func cleanJPEG(_ bytes: [UInt8]) {
        var hasScan = false
        var hasExif = false
        keep(0..<2)
        for segment in JPEGSegments(bytes) {
            let start = segment.content.lowerBound
            hasScan = hasScan || segment.isScan
            // Behind the picture browsers do not look for it.
            if segment.marker == 0xE1, !hasScan, !hasExif, segment.begins(with: "Exif\0\0", in: bytes) {
                hasExif = true
                orientation = Orientation(tiff: Array(bytes[segment.content.dropFirst(6)])) ?? .upright
                let exif = Array("Exif\0\0".utf8) + orientation.tiff
                // The length counts its own two bytes.
                if orientation != .upright { write([0xFF, 0xE1, 0, UInt8(exif.count + 2)] + exif) }
            } else if segment.marker == 0xE0, segment.begins(with: "JFIF\0", in: bytes), segment.content.count > 14 {
                // Name, version and density stay; the size of a preview becomes 0 × 0.
                write([0xFF, 0xE0, 0, 16] + bytes[start..<start + 12] + [0, 0])
            } else if Self.belongsToPicture(segment, of: bytes) {
                keep(segment.range)
            }
        }
        if !hasScan { pieces = [] }
    }

    private static func belongsToPicture(_ segment: JPEGSegments.Segment, of bytes: [UInt8]) -> Bool {
        switch segment.marker {
        case 0xE0: segment.begins(with: "JFIF\0", in: bytes)
        case 0xE2: segment.begins(with: "ICC_PROFILE\0", in: bytes)
        case 0xEE: segment.begins(with: "Adobe", in: bytes)
        case 0xE1...0xEF, 0xFE: false
        default: true
        }
    }

    // MARK: PNG

    /// The chunks kept besides the critical ones: transparency, colours, the size of a pixel, and animations.
    private static let pngExtras = Set(
        [
            "tRNS", "cHRM", "gAMA", "iCCP", "sBIT", "sRGB", "cICP", "mDCV", "cLLI", "bKGD", "hIST", "pHYs", "sPLT",
            "acTL",
            "fcTL", "fdAT",
        ].map(PNGChunks.name))

    private mutating func cleanPNG(_ bytes: [UInt8]) {
        guard bytes.big(12, 4) == PNGChunks.header else { return }
        var hasData = false
        keep(0..<8)
        for chunk in PNGChunks(bytes) {
            hasData = hasData || chunk.kind == PNGChunks.data
            if chunk.isCritical || Self.pngExtras.contains(chunk.kind) {
                keep(chunk.range)
            } else if chunk.kind == PNGChunks.exif, !hasData, let found = Orientation(tiff: Array(bytes[chunk.content]))
            {
                orientation = found
                if found != .upright { write(PNGChunks.write("eXIf", found.tiff)) }
            }
        }
    }

    // MARK: GIF

    /// Comments go, and of the programs' own blocks all but those that say how often an animation runs and colour profiles.
    private mutating func cleanGIF(_ bytes: [UInt8]) {
        var hasPicture = false
        for block in GIFBlocks(bytes) {
            if pieces.isEmpty { keep(0..<block.range.lowerBound) }
            hasPicture = hasPicture || block.kind == .picture
            switch block.kind {
            case .extension(0xFE): continue
            case .extension(0xFF):
                // Its length, then a name of eleven letters.
                let name = block.data + 1
                guard name + 11 <= block.range.upperBound,
                    bytes.has("NETSCAPE2.0", at: name) || bytes.has("ANIMEXTS1.0", at: name)
                        || bytes.has("ICCRGBG1012", at: name)
                else { continue }
            default: break
            }
            keep(block.range)
        }
        if !hasPicture { pieces = [] }
    }

    // MARK: WebP

    private mutating func cleanWebP(_ bytes: [UInt8]) {
        let known = [
            WebPChunks.lossy, WebPChunks.lossless, WebPChunks.extended, WebPChunks.alpha, WebPChunks.frame,
            PNGChunks.name("ICCP"), PNGChunks.name("ANIM"),
        ]
        let chunks = WebPChunks(bytes).filter { known.contains($0.kind) }
        guard let first = chunks.first else { return }
        let length = 4 + chunks.reduce(0) { $0 + $1.range.count }
        if bytes.little(4, 4) == length { keep(0..<12) } else { write(WebPChunks.header(length: length)) }
        // Two of the flags say that there are Exif and XMP.
        if first.kind == WebPChunks.extended, let flags = bytes[first.content].first, flags & 0x0C != 0 {
            keep(first.range.lowerBound..<first.content.lowerBound)
            write([flags & ~0x0C])
            keep(first.content.lowerBound + 1..<first.range.upperBound)
        } else {
            keep(first.range)
        }
        for chunk in chunks.dropFirst() { keep(chunk.range) }
    }
}
