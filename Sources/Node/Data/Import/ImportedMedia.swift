import FluxAPI
import FluxCore
import FluxStore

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
            try await keep(picture) { try await images.keep($0, field: "image") }
        }
        hashes[path] = .some(hash)
        return hash
    }

    /// Stores an emoji's picture and returns whether it moves.
    func emoji(_ picture: ExportedGuild.Picture, id: EmojiID, name: String) async throws -> Bool? {
        try await attempt("emoji \(name)", at: source.name(of: picture.file)) {
            try await keep(picture) { try await images.keepEmoji(imported: $0, as: id) }
        }
    }

    /// Discord refuses GIF and PNG for some pictures that were uploaded in another format.
    private func keep<Value>(_ picture: ExportedGuild.Picture, by store: ([UInt8]) async throws -> Value) async throws
        -> Value
    {
        do {
            return try await store(bytes(of: picture.address, from: picture.file))
        } catch let error where error is ExportFolder.Unusable || (error as? APIError)?.form != nil {
            // Of Discord's failures only an outage has a kind, and another format does not help there.
            guard (error as? ExportFolder.Unusable)?.kind == nil, let other = DiscordAddresses.webP(of: picture.address)
            else { throw error }
            return try await store(bytes(of: other, from: picture.file))
        }
    }

    /// Stores the picture of a layout file's sticker, and fits the rest.
    func sticker(_ json: JSON, id: Snowflake, in file: String, of guild: GuildID, creator: UserID) async throws
        -> Sticker?
    {
        try await attempt("sticker \(json.label("name") ?? "\(id)")", at: source.name(of: file)) {
            let bytes = try await bytes(of: json["sourceUrl"]?.stringValue ?? "", from: file)
            let format = try await images.keepSticker(bytes, as: id, isImported: true)
            let fitted = try Fitted<Sticker>(
                json,
                reading: { reader in
                    var sticker = Sticker(id: id, guildID: guild, format: format, creatorID: creator)
                    sticker.read(from: &reader)
                    return sticker
                })
            report.changed("sticker", fitted.value.name, at: source.name(of: file), fitted.changes)
            return fitted.value
        }
    }

    func file(
        _ address: String, named name: String, description: String? = nil, of message: ExportedMessage,
        in channel: ChannelID
    ) async throws -> Attachment? {
        let file = NamedFile(address: address, name: name, description: description)
        if let kept = try await source.keep(file, in: channel, by: attachments) { return kept }
        // Slack's hidden and deleted files have no address, and a description for a name.
        return try await attempt(address.isEmpty ? name : "file \(name)", at: place(of: message)) {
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
