/// What a whole picture file says about itself, without decoding: JPEG, PNG, GIF, WebP, HEIC or AVIF.
public struct PictureInfo: Sendable, Hashable {
    public let contentType: String
    /// Nil for HEIC and AVIF, of which no copies are made in their own format.
    public let format: ImageHeader.Format?
    /// Pixels as browsers show them, at least 1.
    public let width: Int
    public let height: Int
    /// An AVIF sequence counts as 2.
    public let frames: Int

    /// Nil for any other bytes.
    public init?(_ bytes: [UInt8]) {
        guard let contentType = Self.contentType(of: bytes) else { return nil }
        self.contentType = contentType
        if let header = ImageHeader(bytes) {
            let isTurned = Orientation(picture: bytes, format: header.format)?.swapsSides == true
            (width, height) = isTurned ? (header.height, header.width) : (header.width, header.height)
            (format, frames) = (header.format, header.frames)
        } else if let size = try? DisplaySize(size: bytes.count, read: { Array(bytes[$0]) }) {
            (width, height, format) = (size.width, size.height, nil)
            frames = bytes.has("avis", at: 8) ? 2 : 1
        } else {
            return nil
        }
    }

    /// The media type of a picture, by its first 64 bytes.
    public static func contentType(of start: some Collection<UInt8>) -> String? {
        if let format = ImageHeader.format(of: start) { return format.contentType }
        let start = Array(start.prefix(64))
        guard start.has("ftyp", at: 4), let length = start.big(0, 4) else { return nil }
        let brands = stride(from: 8, through: min(length, start.count) - 4, by: 4).map {
            MediaBoxes.name(start[$0..<$0 + 4])
        }
        if brands.contains(where: ["avif", "avis"].contains) { return "image/avif" }
        return brands.contains(where: ["heic", "heix", "heim", "heis"].contains) ? "image/heic" : nil
    }
}
