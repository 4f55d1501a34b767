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

        /// The format that a file extension stands for.
        public init?(extension name: some StringProtocol) {
            self.init(rawValue: name.lowercased() == "jpg" ? "jpeg" : name.lowercased())
        }
    }

    /// The format, known by its magic bytes.
    public let format: Format
    /// Pixels from left to right as they are stored, at least 1.
    public let width: Int
    /// Pixels from top to bottom as they are stored, at least 1.
    public let height: Int
    /// The frames that the bytes have or announce.
    public let frames: Int

    public var isAnimated: Bool { frames > 1 }

    /// Reads the header of an image; nil if it is none of the four or has no size.
    public init?(_ bytes: [UInt8]) {
        guard let format = Self.format(of: bytes) else { return nil }
        self.format = format
        let found: (width: Int, height: Int, frames: Int)?
        switch format {
        case .png: found = Self.png(bytes)
        case .jpeg: found = Self.jpeg(bytes)
        case .gif: found = Self.gif(bytes)
        case .webp: found = Self.webP(bytes)
        }
        guard let found, found.width > 0, found.height > 0 else { return nil }
        (width, height, frames) = found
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
    private static func png(_ bytes: [UInt8]) -> (width: Int, height: Int, frames: Int)? {
        guard bytes.big(12, 4) == PNGChunks.header, let width = bytes.big(16, 4), let height = bytes.big(20, 4),
            width <= Int(Int32.max), height <= Int(Int32.max)
        else { return nil }
        // An animation announces its frames before the first data (11.3.6.1).
        let control = PNGChunks(bytes).first { $0.kind == PNGChunks.animation || $0.kind == PNGChunks.data }
        let frames = control.flatMap { $0.kind == PNGChunks.animation ? bytes.big($0.content.lowerBound, 4) : nil }
        return (width, height, frames ?? 1)
    }

    /// The size stands in the first frame header, behind any number of other segments.
    private static func jpeg(_ bytes: [UInt8]) -> (width: Int, height: Int, frames: Int)? {
        for segment in JPEGSegments(bytes) {
            if segment.isScan { return nil }
            guard segment.isFrameHeader else { continue }
            // Precision, height and width (ITU T.81 B.2.2).
            let start = segment.content.lowerBound
            guard segment.content.count >= 5, let height = bytes.big(start + 1, 2), let width = bytes.big(start + 3, 2)
            else { return nil }
            return (width, height, 1)
        }
        return nil
    }

    /// The logical screen, and the pictures that follow it.
    private static func gif(_ bytes: [UInt8]) -> (width: Int, height: Int, frames: Int)? {
        guard let width = bytes.little(6, 2), let height = bytes.little(8, 2), bytes.count > 10 else { return nil }
        return (width, height, GIFBlocks(bytes).count { $0.kind == .picture })
    }

    /// The first chunk is lossy, lossless or extended (RFC 9649 2.4 to 2.7).
    private static func webP(_ bytes: [UInt8]) -> (width: Int, height: Int, frames: Int)? {
        switch bytes.big(12, 4) {
        case WebPChunks.lossy:  // 3 bytes of frame tag, 3 of start code, then the size in 14 bits each
            guard bytes.big(23, 3) == 0x9D012A, let width = bytes.little(26, 2), let height = bytes.little(28, 2) else {
                return nil
            }
            return (width & 0x3FFF, height & 0x3FFF, 1)
        case WebPChunks.lossless:  // a signature byte, then the size less one in 14 bits each
            guard bytes.big(20, 1) == 0x2F, let packed = bytes.little(21, 4) else { return nil }
            return ((packed & 0x3FFF) + 1, (packed >> 14 & 0x3FFF) + 1, 1)
        case WebPChunks.extended:  // flags, then the size of the canvas less one in 24 bits each
            guard let flags = bytes.big(20, 1), let width = bytes.little(24, 3), let height = bytes.little(27, 3) else {
                return nil
            }
            let frames = flags & 0x02 == 0 ? 1 : max(2, WebPChunks(bytes).count { $0.kind == WebPChunks.frame })
            return (width + 1, height + 1, frames)
        default:
            return nil
        }
    }
}
