import FluxCore
import FluxFiles
import FluxPictures
import FluxSecurity
import FluxStore
import Foundation
import NIOCore

/// Keeps the files of messages, pictures and films without what their cameras wrote about them.
///
/// An attachment's id, unlike other snowflakes, holds random bits instead of a time. It is below 2^63 like all, and never a small
/// number, because small ones mean `files[n]` in requests.
public struct AttachmentStore: Sendable {
    let storage: any ObjectStorage
    private let pictures = PictureReader()
    private let files: StoredFiles?
    private let mint: @Sendable () -> AttachmentID
    /// Gives its files the ids of `FileID.mayBePrivate`.
    var keepsPrivateFiles = false

    /// Makes a store that mints ids with `mint`, and notes uploads in `files`, so that those go which no message takes up.
    public init(
        storage: any ObjectStorage, files: StoredFiles? = nil,
        mint: @escaping @Sendable () -> AttachmentID = Self.unguessableID
    ) {
        self.storage = storage
        self.files = files
        self.mint = mint
    }

    /// An id that nobody can guess.
    public static func unguessableID() -> AttachmentID {
        let random = SecureRandom.bytes(8).reduce(0 as UInt64) { $0 << 8 | UInt64($1) }
        return AttachmentID(random >> 2 | 1 << 62)
    }

    /// Where a file is kept. Its name is hashed: it may hold anything, and a key may not.
    static func key(channelID: ChannelID, attachmentID: AttachmentID, filename: String) -> ObjectKey? {
        let name = Hexadecimal.encode(Digest.sha256(Array(filename.utf8))).prefix(32)
        return ObjectKey(["attachments", "\(channelID)", "\(attachmentID)", String(name)])
    }

    /// Throws 413 if the files would take their author beyond the quota.
    func checkQuota(of author: UserID, adding new: [MultipartForm.File]) async throws {
        guard !new.isEmpty, let room = try await files?.uploads.room(of: author) else { return }
        guard new.reduce(0, { $0 + $1.content.size }) <= room else { throw APIError.quotaReached }
    }

    /// Counts kept files against a quota before any message shows them, so that uploads which arrive together cannot exceed it.
    /// Throws 413 if they do not fit. The caller then discards them.
    func charge(_ kept: [Attachment], to author: UserID?) async throws {
        guard !kept.isEmpty, let author, let files else { return }
        let sizes = kept.map { (name: "\($0.id)", bytes: $0.size) }
        guard try await files.uploads.charge(sizes, to: author, areAttachments: true) else {
            throw APIError.quotaReached
        }
    }

    /// Keeps the files of a form, each described by what the message says about it. If one cannot be kept, none is.
    func keep(_ files: [MultipartForm.File], describedBy payload: JSON?, in channelID: ChannelID) async throws
        -> [KeptFile]
    {
        var kept: [KeptFile] = []
        do {
            for file in files {
                let described = Self.description(of: file.index, payload)
                let attachment = try await keep(prepare(file, describedBy: described, in: channelID))
                kept.append(KeptFile(index: file.index, attachment: attachment))
            }
        } catch {
            await discard(kept.map(\.attachment), in: channelID)
            throw error
        }
        return kept
    }

    /// Keeps a file that comes with no request, for a message that is about to be written.
    public func keep(
        _ bytes: [UInt8], named filename: String, description: String? = nil, in channelID: ChannelID
    ) async throws -> Attachment {
        try await keep(
            UploadedContent(ByteBuffer(bytes: bytes)), named: filename, description: description, in: channelID)
    }

    package func keep(_ content: UploadedContent, named filename: String, description: String?, in channelID: ChannelID)
        async throws -> Attachment
    {
        try await keep(prepare(content, named: filename, description: description, in: channelID))
    }

    /// A file that is checked, cleaned and described, and has yet to be stored.
    package struct PreparedFile: Sendable {
        package let attachment: Attachment
        package let object: NewObject
    }

    package func prepare(
        _ content: UploadedContent, named filename: String, description: String?, in channelID: ChannelID
    ) async throws -> PreparedFile {
        let file = MultipartForm.File(index: 0, filename: nil, contentType: nil, content: content)
        var described = JSONObject([.init(key: "filename", value: .string(filename))])
        described["description"] = description.map(JSON.string)
        return try await prepare(file, describedBy: .object(described), in: channelID)
    }

    /// Stores prepared files with one statement. If that fails, they go a day later.
    package func keep(_ objects: [NewObject]) async throws {
        try await files?.beginUploads(objects.map { (name: $0.name, key: "\($0.key)") })
        try await storage.put(objects)
    }

    /// Keeps a copy of a file for a message of another channel. A file's key names its channel.
    func copy(_ file: Attachment, from source: ChannelID, to target: ChannelID, through spool: UploadSpool)
        async throws -> Attachment
    {
        var copy = file
        copy.id = mint()
        guard let old = Self.key(channelID: source, attachmentID: file.id, filename: file.filename),
            let new = Self.key(channelID: target, attachmentID: copy.id, filename: file.filename),
            let stored = try await storage.open(old, range: nil)
        else { throw APIError.cannotBeMoved }
        let object = NewObject(
            try await spool.collect(stored.reader), at: new, contentType: file.contentType ?? MediaType.unknown,
            name: "\(copy.id)")
        return try await keep(PreparedFile(attachment: copy, object: object))
    }

    /// A file that is kept, and which one of the request it was.
    struct KeptFile: Sendable {
        /// n of `files[n]`.
        let index: Int
        let attachment: Attachment
    }

    /// Forgets files, when the message they came with was refused. What cannot be reached now goes a day later.
    func discard(_ attachments: [Attachment], in channelID: ChannelID) async {
        for attachment in attachments {
            guard
                let key = Self.key(
                    channelID: channelID, attachmentID: attachment.id, filename: attachment.filename)
            else { continue }
            try? await storage.delete(key)
            // Other nodes have copies by now.
            try? await files?.abandonUpload("\(attachment.id)") {}
        }
    }

    private func prepare(
        _ file: MultipartForm.File, describedBy described: JSON?, in channelID: ChannelID
    ) async throws -> PreparedFile {
        let filename = FileName.clean(Self.name(of: file, described))
        let start = Array(buffer: try await file.content.read(0..<min(file.content.size, 128 << 10)))
        let claimed = file.contentType.flatMap { $0 != MediaType.unknown && MediaType.isValid($0) ? $0 : nil }
        let type = PictureInfo.contentType(of: start) ?? MediaType.of(filename) ?? claimed
        let upload = try await pictures.read(file.content, start: start, isVideo: type?.hasPrefix("video/") == true)
        let content = upload.content
        let id = keepsPrivateFiles ? AttachmentID(mint().rawValue >> 1) : mint()
        var attachment = Attachment(
            id: id, filename: filename, size: Int64(content.size), contentType: type,
            width: upload.size?.width, height: upload.size?.height,
            placeholder: upload.thumbHash.map { Data($0).base64EncodedString() },
            description: described?["description"]?.stringValue.map { text in
                String(String.UnicodeScalarView(text.unicodeScalars.filter { $0 != "\0" }.prefix(1_024)))
            })
        if let described { attachment.readTitleAndFlags(of: described) }
        guard let key = Self.key(channelID: channelID, attachmentID: attachment.id, filename: filename) else {
            throw APIError.internalFailure
        }
        let object = NewObject(content, at: key, contentType: type ?? MediaType.unknown, name: "\(attachment.id)")
        return PreparedFile(attachment: attachment, object: object)
    }

    package func keep(_ file: PreparedFile) async throws -> Attachment {
        let (attachment, object) = (file.attachment, file.object)
        _ = try await files?.beginUpload("\(attachment.id)", at: "\(object.key)")
        do {
            try await storage.put(object.content, at: object.key, contentType: object.contentType)
        } catch {
            // It may be stored here, and lack only its second copy.
            try? await files?.abandonUpload("\(attachment.id)") {}
            throw error
        }
        return attachment
    }

    /// The entry of a message's `attachments` that speaks of `files[index]`.
    private static func description(of index: Int, _ payload: JSON?) -> JSON? {
        payload?["attachments"]?.arrayValue?.enumerated().first { position, entry in
            let id = entry["id"] ?? JSON(position)
            return id.coercedInt == index
        }?.element
    }

    /// Returns the file's name from the message, or else from its part. hikari percent-encodes the part's name, and always gives the name
    /// in the message as well; discord.py sends it raw. So a name found only in the part is decoded if it can be.
    private static func name(of file: MultipartForm.File, _ described: JSON?) -> String {
        if let name = described?["filename"]?.stringValue, !name.isEmpty { return name }
        guard let name = file.filename else { return "file" }
        return PercentEncoding.decode(name) ?? name
    }
}
