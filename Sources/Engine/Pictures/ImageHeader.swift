/// The properties of an image, read from its first bytes. A pure reader of the four formats that profiles and icons may have.
///
/// Total: any bytes give a header or nil, in time linear in them; nothing is decoded. An image cut short gives what its
/// header says as far as it is there.
public struct ImageHeader: Sendable, Hashable {
    /// A format, with the extension and type that it is served under.
    public enum Format: String, Sendable, Hashable {
        case png, jpeg, gif, webp

        /// The media type.
        public var contentType: String { "image/\(rawValue)" }
    }

    /// The format, known by its magic bytes.
    public let format: Format
    /// Pixels from left to right as they are stored, at least 1.
    public let width: Int
    /// Pixels from top to bottom as they are stored, at least 1.
    public let height: Int
    /// Whether the bytes show more than one frame; known of GIF and WebP.
    public let isAnimated: Bool

    /// Reads the header of an image; nil if it is none of the four or has no size.
    public init?(_ bytes: [UInt8]) {
        guard let format = Self.format(of: bytes) else { return nil }
        self.format = format
        let found: (width: Int, height: Int, isAnimated: Bool)?
        switch format {
        case .png: found = Self.png(bytes)
        case .jpeg: found = Self.jpeg(bytes)
        case .gif: found = Self.gif(bytes)
        case .webp: found = Self.webP(bytes)
        }
        guard let found, found.width > 0, found.height > 0 else { return nil }
        (width, height, isAnimated) = found
    }

    /// The format that the first 12 bytes stand for.
    public static func format(of bytes: some Collection<UInt8>) -> Format? {
        let start = Array(bytes.prefix(12))
        if start.starts(with: [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A]) { return .png }
        if start.starts(with: [0xFF, 0xD8, 0xFF]) { return .jpeg }
        if start.has("GIF87a", at: 0) || start.has("GIF89a", at: 0) { return .gif }
        if start.has("RIFF", at: 0), start.has("WEBP", at: 8) { return .webp }
        return nil
    }

    /// IHDR is the first chunk of every PNG (PNG 3rd edition, 11.2.1).
    private static func png(_ bytes: [UInt8]) -> (width: Int, height: Int, isAnimated: Bool)? {
        guard bytes.big(12, 4) == PNGChunks.header, let width = bytes.big(16, 4), let height = bytes.big(20, 4),
            width <= Int(Int32.max), height <= Int(Int32.max)
        else { return nil }
        return (width, height, false)
    }

    /// The size stands in the first frame header, behind any number of other segments.
    private static func jpeg(_ bytes: [UInt8]) -> (width: Int, height: Int, isAnimated: Bool)? {
        for segment in JPEGSegments(bytes) {
            if segment.isScan { return nil }
            guard segment.isFrameHeader else { continue }
            return JPEGFrame(segment, of: bytes).map { ($0.width, $0.height, false) }
        }
        return nil
    }

    /// The logical screen, and whether a second picture follows the first one.
    private static func gif(_ bytes: [UInt8]) -> (width: Int, height: Int, isAnimated: Bool)? {
        guard let width = bytes.little(6, 2), let height = bytes.little(8, 2), bytes.count > 10 else { return nil }
        return (width, height, GIFBlocks(bytes).lazy.filter { $0.kind == .picture }.dropFirst().first != nil)
    }

    /// The first chunk is lossy, lossless or extended (RFC 9649 2.4 to 2.7).
    private static func webP(_ bytes: [UInt8]) -> (width: Int, height: Int, isAnimated: Bool)? {
        switch bytes.big(12, 4) {
        case WebPChunks.lossy:  // 3 bytes of frame tag, 3 of start code, then the size in 14 bits each
            guard bytes.big(23, 3) == 0x9D012A, let width = bytes.little(26, 2), let height = bytes.little(28, 2) else {
                return nil
            }
            return (width & 0x3FFF, height & 0x3FFF, false)
        case WebPChunks.lossless:  // a signature byte, then the size less one in 14 bits each
            guard bytes.big(20, 1) == 0x2F, let packed = bytes.little(21, 4) else { return nil }
            return ((packed & 0x3FFF) + 1, (packed >> 14 & 0x3FFF) + 1, false)
        case WebPChunks.extended:  // flags, then the size of the canvas less one in 24 bits each
            guard let flags = bytes.big(20, 1), let width = bytes.little(24, 3), let height = bytes.little(27, 3) else {
                return nil
            }
            return (width + 1, height + 1, flags & 0x02 != 0)
        default:
            return nil
        }
    }
}
