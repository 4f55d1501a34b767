import FluxCore
import FluxPictures

/// The limits of a stream's preview, which other people's browsers decode as it was sent.
enum StreamPreview {
    static let prefix = "data:image/jpeg;base64,"
    private static let characters = 65_536
    private static let pixels = 640

    /// The request's body with only its `image`. Throws a form error unless that is a small JPEG, null or missing.
    static func checked(_ body: JSON) throws(APIError) -> JSON {
        var reader = BodyReader(body)
        let image = reader.string("image", length: 0...characters).value
        if let image, !isSmallJPEG(image) {
            reader.refuse(
                "image", code: "IMAGE_INVALID",
                message: "Must be a JPEG data URI of at most \(pixels) by \(pixels) pixels.")
        }
        try reader.finish()
        return ["image": image.map(JSON.string) ?? .null]
    }

    private static func isSmallJPEG(_ uri: String) -> Bool {
        guard uri.hasPrefix(prefix), let bytes = DataURI.decode(uri), let header = ImageHeader(bytes) else {
            return false
        }
        return header.format == .jpeg && max(header.width, header.height) <= pixels
    }
}
