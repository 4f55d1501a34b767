import FluxCore
import FluxFiles
import FluxPictures
import FluxStore
import NIOCore

/// Takes the images of profiles, guilds and roles out of JSON bodies and keeps them.
public struct ImageStore: Sendable {
    /// The most bytes of one image.
    public static let limit = 10 << 20
    /// The most bytes of the picture of an emoji.
    static let emojiLimit = 256 << 10
    /// The most bytes of the picture of a sticker.
    static let stickerLimit = 512 << 10
    /// The same for an imported emoji or sticker. Discord converts them, which can make them larger than their upload.
    private static let importedLimit = 2 << 20
    /// The most that a body with images in it may have: two of them in base64, and room for the rest.
    static let bodyLimit = 2 * (limit / 3 * 4) + (1 << 20)
    /// The most pixels in either direction.
    private static let sideLimit = 8_192

    private let storage: any ObjectStorage
    private let files: StoredFiles?

    /// Makes a store that notes uploads in `files`, so that pictures go which nothing shows.
    public init(storage: any ObjectStorage, files: StoredFiles? = nil) {
        self.storage = storage
        self.files = files
    }

    /// Keeps the images that stand as data URIs under the given keys of a body, and puts their hashes in their place, so
    /// that whoever gets the body next knows images by hash alone.
    ///
    /// Absent keys and null stay. 400/50035 for text that is no data URI (a hash that a client sends by itself among
    /// them: it must not choose one) and for images that are none, too large, or of another format.
    public func replaceImages(in body: JSON, keys: [String]) async throws -> JSON {
        guard case .object(var object) = body else { return body }
        for key in keys {
            guard let value = object[key], !value.isNull else { continue }
            object[key] = .string(try await keep(try Self.bytes(of: value, field: key), field: key))
        }
        return .object(object)
    }

    /// Keeps the picture of a custom emoji, a data URI, under the emoji's id.
    /// - Returns: whether it moves.
    public func keepEmoji(_ image: JSON?, as id: EmojiID) async throws -> Bool {
        let picture = try Self.check(
            try Self.bytes(of: image ?? .null, field: "image"), atMost: Self.emojiLimit, field: "image")
        try await keep(picture, ofExpression: id)
        return picture.header.isAnimated
    }

    /// The same for an emoji that comes by an import.
    package func keepEmoji(imported bytes: [UInt8], as id: EmojiID) async throws -> Bool {
        let picture = try Self.check(bytes, atMost: Self.importedLimit, field: "image")
        try await keep(picture, ofExpression: id)
        return picture.header.isAnimated
    }

    /// Keeps the picture of a sticker under the sticker's id. Discord's libraries know only PNG and GIF here.
    public func keepSticker(_ bytes: [UInt8], as id: Snowflake, isImported: Bool = false) async throws -> Sticker.Format
    {
        let picture = try Self.check(bytes, atMost: isImported ? Self.importedLimit : Self.stickerLimit, field: "file")
        guard [.png, .gif].contains(picture.header.format) else {
            throw APIError.form(["file"], code: "IMAGE_INVALID", message: "Must be a PNG, APNG or GIF image.")
        }
        try await keep(picture, ofExpression: id)
        return picture.header.format == .gif ? .gif : picture.header.isAnimated ? .apng : .png
    }

    private func keep(_ picture: (bytes: [UInt8], header: ImageHeader), ofExpression id: Snowflake) async throws {
        try await keep(picture.bytes, ofType: picture.header.format.contentType, ofExpression: id)
    }

    /// Keeps the checked file of an emoji, a sticker or a sound under its id.
    package func keep(_ bytes: [UInt8], ofType contentType: String, ofExpression id: Snowflake) async throws {
        guard let key = Self.emojiKey(id) else { throw APIError.internalFailure }
        try await beginUpload(of: "\(id)", bytes: bytes.count, at: key)
        try await storage.put(UploadedContent(ByteBuffer(bytes: bytes)), at: key, contentType: contentType)
    }

    /// Forgets the file of an emoji, a sticker or a sound that is gone. One that cannot be reached now goes later.
    func forgetEmoji(_ id: EmojiID) async {
        if storage.eraseDelay == .zero, let key = Self.emojiKey(id) { try? await storage.delete(key) }
    }

    /// Where the file of an emoji, a sticker or a sound is kept.
    static func emojiKey(_ id: EmojiID) -> ObjectKey? { ObjectKey(["emojis", "\(id)"]) }

    static func bytes(of value: JSON, field: String) throws(APIError) -> [UInt8] {
        guard let text = value.stringValue, let bytes = DataURI.decode(text) else {
            throw .form([field], code: "IMAGE_INVALID", message: "Must be an image as a base64 data URI.")
        }
        return bytes
    }

    /// The image as it is kept, without what its camera wrote.
    private static func check(
        _ bytes: [UInt8], atMost limit: Int, field: String
    ) throws(APIError) -> (bytes: [UInt8], header: ImageHeader) {
        guard bytes.count <= limit else {
            throw .form(
                [field], code: "BINARY_TYPE_MAX_SIZE", message: "File cannot be larger than \(limit >> 10) KiB.")
        }
        guard let header = ImageHeader(bytes), header.width <= sideLimit, header.height <= sideLimit else {
            throw .form(
                [field], code: "IMAGE_INVALID",
                message: "Must be a PNG, JPEG, GIF or WebP image of at most 8192 pixels.")
        }
        return (CleanPicture(bytes)?.bytes(from: bytes) ?? bytes, header)
    }

    /// Keeps one image, without what its camera wrote, and returns its hash.
    public func keep(_ bytes: [UInt8], field: String) async throws -> String {
        let (hash, object) = try Self.prepare(bytes, field: field)
        try await beginUpload(of: hash, bytes: object.content.size, at: object.key)
        try await storage.put(object.content, at: object.key, contentType: object.contentType)
        return hash
    }

    /// Checks and cleans an image, and does not store it yet.
    package static func prepare(_ bytes: [UInt8], field: String) throws -> (hash: String, object: NewObject) {
        let (bytes, header) = try check(bytes, atMost: limit, field: field)
        let hash = ImageHash(of: bytes, header: header)
        guard let key = hash.key else { throw APIError.internalFailure }
        let content = UploadedContent(ByteBuffer(bytes: bytes))
        return (hash.text, NewObject(content, at: key, contentType: header.format.contentType, name: hash.text))
    }

    /// Keeps prepared images with one statement. They count against no quota.
    package func keep(_ objects: [NewObject]) async throws {
        let refused = try await files?.beginUploads(ofPictures: objects.map { (name: $0.name, key: "\($0.key)") }) ?? []
        for object in objects where refused.contains(object.name) {
            try await beginUpload(of: object.name, bytes: object.content.size, at: object.key)
        }
        try await storage.put(objects)
    }

    /// Removes the picture of a refused request, unless something else shows it. One that cannot be reached now goes later.
    func abandon(_ name: String, at key: ObjectKey) async {
        try? await files?.abandonUpload(name) { try? await storage.delete(key) }
    }

    /// Waits while the same picture is being removed, because somebody else has just replaced it.
    /// Throws 413 if it does not fit into its uploader's quota.
    private func beginUpload(of name: String, bytes: Int, at key: ObjectKey) async throws {
        guard let files else { return }
        for _ in 0..<50 {
            if try await files.beginUpload(name, at: "\(key)") {
                RequestPictures.current?.add(name, at: key, in: self)
                guard let uploader = RequestPictures.current?.uploader else { return }
                if try await files.uploads.charge([(name, Int64(bytes))], to: uploader, areAttachments: false) {
                    return
                }
                await RequestPictures.current?.abandonLast()
                throw APIError.quotaReached
            }
            try await Task.sleep(for: .milliseconds(100))
        }
        throw APIError.serviceUnavailable
    }
}
