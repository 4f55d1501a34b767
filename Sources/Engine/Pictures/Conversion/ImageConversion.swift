/// What is to be made of one picture.
public struct ImageConversion: Sendable, Hashable {
    /// The box that the result fits, in pixels. A picture is neither enlarged nor cropped.
    public var width: Int
    public var height: Int
    public var format: ImageHeader.Format
    /// Whether all frames are kept. Only from and to GIF and WebP.
    public var isAnimated = false

    /// Whether the picture has few enough pixels. JPEG is shrunk while it is decoded, so it may have more.
    func isAffordable(for picture: PictureInfo) -> Bool {
        let limit = picture.format == .jpeg ? 256_000_000.0 : 64_000_000.0
        return Double(picture.width) * Double(picture.height) * Double(isAnimated ? picture.frames : 1) <= limit
    }
}
