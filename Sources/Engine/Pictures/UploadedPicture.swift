/// The data that an uploaded picture gives its message: its displayed size, the parts of the file to keep, and a placeholder.
public struct UploadedPicture: Sendable {
    /// Pixels from left to right as browsers show it.
    public let width: Int
    /// Pixels from top to bottom as browsers show it.
    public let height: Int
    /// The file without what its camera wrote.
    public let clean: CleanPicture
    /// Its ThumbHash; nil where the picture is too large to look at, broken, or of a kind that the decoders do not know.
    public let thumbHash: [UInt8]?

    /// Looks at a whole file; nil if it is no sound picture of the four formats. Takes up to some tenths of a second, and memory for
    /// the file once more and at most 64 MiB besides.
    /// - Parameter hashing: whether to decode it for a ThumbHash.
    public init?(_ bytes: [UInt8], hashing: Bool = true) {
        guard let header = ImageHeader(bytes), let clean = CleanPicture(bytes) else { return nil }
        let orientation = clean.orientation
        (width, height) = orientation.swapsSides ? (header.height, header.width) : (header.width, header.height)
        self.clean = clean
        thumbHash =
            hashing ? Decoding.grid(of: bytes, header: header).map { ThumbHash.encode($0.turned(orientation)) } : nil
    }
}
