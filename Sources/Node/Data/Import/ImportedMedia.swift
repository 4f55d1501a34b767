import FluxAPI
import FluxCore
import FluxStore
import Foundation

/// Stores the files of an export with the checks of an upload. A file that cannot be taken is named, and the result is nil.
final class ImportedMedia {
    let source: any MediaSource
    let report: MoveReport
    private let images: ImageStore
    private let attachments: AttachmentStore
    /// By path, because a webhook's picture comes with each of its messages.
    private var hashes: [String: String?] = [:]

    init(_ source: any MediaSource, report: MoveReport, server: ServerData) {
        self.source = source
        self.report = report
        images = ImageStore(storage: server.storage, files: StoredFiles(server.database))
        attachments = AttachmentStore(storage: server.storage, files: StoredFiles(server.database))
    }

    /// Stores an avatar or an icon and returns its hash.
    func image(_ picture: ExportedGuild.Picture?, of owner: String) async throws -> String? {
        guard let picture else { return nil }
        let path = source.locate(picture.address, from: picture.file) ?? picture.address
        if let known = hashes[path] { return known }
        let hash = try await attempt("picture of \(owner)", at: source.name(of: picture.file)) {
            try await images.keep(bytes(of: picture.address, from: picture.file), field: "image")
        }
        hashes[path] = .some(hash)
        return hash
    }

    /// Stores an emoji's picture and returns whether it moves.
    func emoji(_ picture: ExportedGuild.Picture, id: EmojiID, name: String) async throws -> Bool? {
        try await attempt("emoji \(name)", at: source.name(of: picture.file)) {
            let bytes = try await bytes(of: picture.address, from: picture.file)
            return try await images.keepEmoji(
                .string("data:image/png;base64," + Data(bytes).base64EncodedString()), as: id)
        }
    }

    /// Stores the picture of a layout file's sticker, and checks the rest like an upload.
    func sticker(_ json: JSON, id: Snowflake, in file: String, of guild: GuildID, creator: UserID) async throws
        -> Sticker?
    {
        try await attempt("sticker \(json.label("name") ?? "\(id)")", at: source.name(of: file)) {
            let bytes = try await bytes(of: json["sourceUrl"]?.stringValue ?? "", from: file)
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
        // Slack's hidden and deleted files have no address, and a description for a name.
        try await attempt(address.isEmpty ? name : "file \(name)", at: place(of: message)) {
            try await attachments.keep(
                source.content(address, from: message.file, limit: ExportFolder.fileLimit), named: name,
                description: description, in: channel)
        }
    }

    func place(of message: ExportedMessage) -> String {
        source.name(of: message.file) + (message.line > 0 ? ":\(message.line)" : ", message \(message.id)")
    }

    private func bytes(of address: String, from file: String) async throws -> [UInt8] {
        let content = try await source.content(address, from: file, limit: ImageStore.limit)
        return Array(try await content.read(0..<content.size).readableBytesView)
    }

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
