import FluxAPI
import FluxCore
import FluxFiles
import FluxStore

/// Stores the files of an export with the checks of an upload. A file that cannot be taken is named, and the result is nil.
final class ImportedMedia {
    /// The files that are read side by side, at most.
    private static let readAhead = FileBudget.Load(files: 32, bytes: 64 << 20)

    let source: any MediaSource
    let report: MoveReport
    private let images: ImageStore
    private let attachments: AttachmentStore
    /// By path, because a webhook's picture comes with each of its messages.
    private var hashes: [String: String?] = [:]
    private let batch: ObjectBatch?
    private let imageBatch: ObjectBatch
    private var expected: ArraySlice<NamedFile> = []
    /// Those that were read ahead. Nil for one that has to be read again, which names its problem.
    private var prepared: [NamedFile: AttachmentStore.PreparedFile?] = [:]

    /// - Parameter storesInBatches: the files of messages may then wait for `flush`.
    init(_ source: any MediaSource, report: MoveReport, server: ServerData, storesInBatches: Bool = false) {
        self.source = source
        self.report = report
        images = ImageStore(storage: server.storage, files: StoredFiles(server.database))
        attachments = AttachmentStore(storage: server.storage, files: StoredFiles(server.database))
        batch = storesInBatches ? ObjectBatch { [attachments] in try await attachments.keep($0) } : nil
        imageBatch = ObjectBatch { [images] in try await images.keep($0) }
    }

    /// Says which files of messages are asked for next, in their order.
    func expect(_ files: [NamedFile]) { (expected, prepared) = (files[...], [:]) }

    /// Returns when all files and pictures are stored. Call it before the rows that name them are written.
    func flush() async throws {
        try await batch?.flush()
        try await imageBatch.flush()
    }

    /// Stores an avatar or an icon and returns its hash.
    /// - Parameter mayWait: whether it may be stored as late as in `flush`.
    func image(_ picture: ExportedGuild.Picture?, of owner: String, mayWait: Bool = false) async throws -> String? {
        guard let picture else { return nil }
        let path = source.locate(picture.address, from: picture.file) ?? picture.address
        if let known = hashes[path] { return known }
        let hash = try await attempt("picture of \(owner)", at: source.name(of: picture.file)) {
            try await keep(picture) { bytes in
                let (hash, object) = try ImageStore.prepare(bytes, field: "image")
                try await imageBatch.add(object)
                return hash
            }
        }
        if !mayWait { try await imageBatch.flush() }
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

    func file(_ file: NamedFile, of message: ExportedMessage) async throws -> Attachment? {
        if expected.first == file, prepared[file] == nil { try await readAhead() }
        if expected.first == file { expected.removeFirst() }
        // Slack's hidden and deleted files have no address, and a description for a name.
        return try await attempt(file.address.isEmpty ? file.name : "file \(file.name)", at: place(of: message)) {
            let ready: AttachmentStore.PreparedFile
            if case let known?? = prepared[file] {
                // Another message with the same file needs its own copy.
                prepared[file] = .some(nil)
                ready = known
            } else {
                ready = try await attachments.prepare(content(of: file), for: file)
            }
            guard let batch else { return try await attachments.keep(ready) }
            try await batch.add(ready.object)
            return ready.attachment
        }
    }

    private func content(of file: NamedFile) async throws -> UploadedContent {
        try await source.content(file.address, from: file.place, limit: ExportFolder.fileLimit)
    }

    /// Fetches, cleans and measures the next files side by side.
    private func readAhead() async throws {
        var (files, load) = ([NamedFile](), FileBudget.Load())
        for file in expected {
            let more = FileBudget.Load(files: 1, bytes: file.size)
            guard load.hasRoom(for: more, within: Self.readAhead) else { break }
            files.append(file)
            load = load.adding(more)
        }
        prepared = [:]
        try await source.prepare(files: files.map(\.address))
        var (contents, bytes) = ([(file: NamedFile, content: UploadedContent)](), 0)
        // A stated size may be wrong.
        for file in files where prepared.updateValue(nil, forKey: file) == nil && bytes < Self.readAhead.bytes {
            guard let content = try? await content(of: file) else { continue }
            contents.append((file, content))
            bytes += content.size
        }
        let results = try await boundedMap(contents, concurrency: 8) { [attachments] in
            ($0.file, try? await attachments.prepare($0.content, for: $0.file))
        }
        for (file, result) in results { prepared[file] = .some(result) }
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

extension AttachmentStore {
    fileprivate func prepare(_ content: UploadedContent, for file: NamedFile) async throws -> PreparedFile {
        try await prepare(content, named: file.name, description: file.description, in: file.channel)
    }
}
