/// The size and format in which a client asks for a picture.
public struct ImageVariant: Sendable, Hashable {
    /// The longest side of a copy.
    public static let sideLimit = 4_096

    public let width: Int
    public let height: Int
    /// Nil for the picture's own.
    public let format: ImageHeader.Format?
    /// False for the first frame alone.
    public let keepsAnimation: Bool

    /// A side that is missing or longer is the limit.
    public init(width: Int? = nil, height: Int? = nil, format: ImageHeader.Format? = nil, keepsAnimation: Bool = true) {
        self.width = max(1, min(width ?? .max, Self.sideLimit))
        self.height = max(1, min(height ?? .max, Self.sideLimit))
        self.format = format
        self.keepsAnimation = keepsAnimation
    }

    /// Lower-case letters, digits and `-`. Different variants have different names.
    public var name: String { "\(width)x\(height)-\(format?.rawValue ?? "same")" + (keepsAnimation ? "" : "-still") }

    /// Nil where the picture itself is the answer.
    public func conversion(of picture: PictureInfo) -> ImageConversion? {
        let format = format ?? picture.format ?? .webp
        let isAnimated = picture.frames > 1 && keepsAnimation && format != .jpeg
        // libvips reads only the first frame of these, so the animation counts more than size and format.
        if isAnimated, picture.format == .png || picture.contentType == "image/avif" { return nil }
        let conversion = ImageConversion(
            width: width, height: height, format: format,
            isAnimated: isAnimated && format != .png && picture.format != nil)
        let isSame = format == picture.format && conversion.isAnimated == (picture.frames > 1)
        return isSame && picture.width <= width && picture.height <= height ? nil : conversion
    }
}
