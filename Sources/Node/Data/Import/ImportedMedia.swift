import FluxAPI
import FluxCore
import FluxStore
import Foundation

/// Stores the files of an export with the checks of an upload. A file that cannot be taken is named, and the result is nil.
final class ImportedMedia {
    let folder: ExportFolder
    let report: MoveReport
    private let images: ImageStore
    private let attachments: AttachmentStore
    /// By path, because a webhook's picture comes with each of its messages.
    private var hashes: [String: String?] = [:]

    init(_ folder: ExportFolder, report: MoveReport, server: ServerData) {
        self.folder = folder
        self.report = report
        images = ImageStore(storage: server.storage, files: StoredFiles(server.database))
        attachments = AttachmentStore(storage: server.storage, files: StoredFiles(server.database))
    }

    /// Stores an avatar or an icon and returns its hash.
    func image(_ picture: ExportedGuild.Picture?, of owner: String) async throws -> String? {
        guard let picture else { return nil }
        let path = folder.locate(picture.address, from: picture.file) ?? picture.address
        if let known = hashes[path] { return known }
        let hash = try await attempt("picture of \(owner)", at: folder.name(of: picture.file)) {
            try await images.keep(
                folder.media(picture.address, from: picture.file, limit: ImageStore.limit), field: "image")
        }
        hashes[path] = .some(hash)
        return hash
    }

    /// Stores an emoji's picture and returns whether it moves.
    func emoji(_ picture: ExportedGuild.Picture, id: EmojiID, name: String) async throws -> Bool? {
        try await attempt("emoji \(name)", at: folder.name(of: picture.file)) {
            let bytes = try folder.media(picture.address, from: picture.file, limit: ImageStore.limit)
            return try await images.keepEmoji(
                .string("data:image/png;base64," + Data(bytes).base64EncodedString()), as: id)
        }
    }

    /// Stores the picture of a layout file's sticker, and checks the rest like an upload.
    func sticker(_ json: JSON, id: Snowflake, in file: String, of guild: GuildID, creator: UserID) async throws
        -> Sticker?
    {
        try await attempt("sticker \(json.label("name") ?? "\(id)")", at: folder.name(of: file)) {
            let bytes = try folder.media(json["sourceUrl"]?.stringValue ?? "", from: file, limit: ImageStore.limit)
            var sticker = Sticker(
                id: id, guildID: guild, format: try await images.keepSticker(bytes, as: id), creatorID: creator)
            var reader = BodyReader(json)
            sticker.read(from: &reader)
            try reader.finish()
            return sticker
        }
    }

    func file(
        _ address: String, named name: String, description: String? = nil, of message: ExportedMessage,
        in channel: ChannelID
    ) async throws -> Attachment? {
        try await attempt("file \(name)", at: place(of: message)) {
            try await attachments.keep(
                folder.media(address, from: message.file), named: name, description: description, in: channel)
        }
    }

    func place(of message: ExportedMessage) -> String { "\(folder.name(of: message.file)):\(message.line)" }

    /// A failure of the server, such as a full disk, is thrown on: the next run then takes the file.
    private func attempt<Value>(_ subject: String, at place: String, _ store: () async throws -> Value) async throws
        -> Value?
    {
        do {
            return try await store()
        } catch let unusable as ExportFolder.Unusable {
            report.problem(
                place, "\(subject) skipped: \(unusable.reason)",
                kind: "file skipped: \(unusable.kind ?? unusable.reason)")
        } catch let error as APIError where error.form != nil {
            report.problem(
                place, "\(subject) skipped: \(error.fieldsAndReasons)", kind: "file skipped: \(error.fieldsAndReasons)")
        }
        return nil
    }
}
