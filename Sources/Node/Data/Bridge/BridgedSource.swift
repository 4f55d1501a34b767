import FluxCore

/// A message of Discord's, and what the bridge takes of it. It does no I/O.
struct BridgedSource {
    let json: JSON
    /// It is read again only for the files that its copy lacks.
    let isRetry: Bool
    private let format: DiscordFormat
    /// The links of the `previewFiles` in the version that was stored last. Nil if no preview is expected any more.
    private let knownPreviews: Set<Substring>?

    init(_ json: JSON, format: DiscordFormat, isRetry: Bool = false, knownPreviews: Set<Substring>? = nil) {
        (self.json, self.format, self.isRetry, self.knownPreviews) = (json, format, isRetry, knownPreviews)
    }

    var editedAt: Timestamp? { json.moment("edited_timestamp") }
    var suppressesEmbeds: Bool { (json["flags"]?.intValue ?? 0) & MessageLimits.suppressEmbedsFlag != 0 }

    /// Its GIFs and pasted links to uploads.
    var previewFiles: [ListedFile] { ListedFile.all(of: whole).filter { previewedLink(of: $0) != nil } }

    private var hasPreviews: Bool { !suppressesEmbeds && json.elements("embeds").contains(where: Self.isPreview) }

    private static func isPreview(_ embed: JSON) -> Bool { embed["type"]?.stringValue ?? "rich" != "rich" }

    /// Whether the copy here is outdated. Discord adds and suppresses previews without calling that an edit.
    /// - Parameter mayGrow: whether missing previews and files count.
    func changes(_ stored: Message, mayGrow: Bool) -> Bool {
        guard stored.editedAt == editedAt else {
            return editedAt.map { edited in stored.editedAt.map { $0 < edited } ?? true } ?? false
        }
        let isSuppressed = stored.flags & MessageLimits.suppressEmbedsFlag != 0
        if suppressesEmbeds, !isSuppressed { return true }
        guard mayGrow, stored.snapshots == [] else { return false }
        return hasPreviews && !isSuppressed
            || format.downloads(of: exported(keeping: nil)).count > stored.attachments.count
    }

    /// In the exporter's format. Nobody could vote in a poll.
    private var whole: JSON {
        let question = json["poll"]?["question"]?.label("text", limit: 300).map { "📊 \($0)" }
        // Other kinds of preview would become a sender's embed here, whose text is read as Markdown.
        let embeds = json.elements("embeds").filter { embed in
            !Self.isPreview(embed) || !suppressesEmbeds && embed["type"]?.stringValue.flatMap(PreviewKind.init) != nil
        }
        let lines = [json.label("content", limit: ExportedMessage.contentLimit), question].compactMap(\.self)
        return format.message(
            json.overlaid(with: [
                "embeds": .array(embeds), "poll": nil, "content": .string(lines.joined(separator: "\n")),
                "reactions": [], "tts": false,
            ]))
    }

    /// With only the files that the copy is to gain. A GIF is listed as an attachment, so that it too leaves a link if it fails.
    func exported(keeping stored: Message?) -> JSON {
        let message = whole
        let listed = ListedFile.all(of: message)
        let files = listed.filter { isWanted($0, among: listed, by: stored) }
        let embeds = message.elements("embeds").filter { $0["video"] == .none }
        return message.overlaid(with: ["attachments": .array(files.map(\.json)), "embeds": .array(embeds)])
    }

    /// The addresses to fetch for `exported`.
    func downloads(keeping stored: Message?) -> [String] {
        let message = exported(keeping: stored)
        let listed = message.elements("attachments").compactMap { $0["url"]?.stringValue }
        return format.downloads(of: message).filter { listed.contains($0) || removedFile(at: $0, of: stored) == nil }
    }

    /// A missing one is known by the link in its place, because names repeat. So a retry brings back none that was removed here.
    private func isWanted(_ file: ListedFile, among listed: [ListedFile], by stored: Message?) -> Bool {
        guard let stored else { return true }
        guard !stored.hasExpiredFiles else { return false }
        let text = json["content"]?.stringValue ?? ""
        if stored.awaits(file, beyond: text) { return true }
        guard !isRetry else { return false }
        let copies = stored.attachments.count { $0.isCopy(of: file.name) }
        guard let link = previewedLink(of: file) else { return copies == 0 && wasAdded(file.link, after: stored) }
        let isNewLink = text.contains(link) && !stored.content.contains(link)
        guard isNewLink || knownPreviews?.contains(file.link) == false else { return false }
        return copies < listed.count(where: { $0.name == file.name })
    }

    /// Whether it was uploaded since the copy was written, as the id in its link tells. No edit adds a sticker.
    private func wasAdded(_ link: Substring, after stored: Message) -> Bool {
        guard let folder = link.split(separator: "/").dropLast().last, let id = Snowflake(String(folder)),
            let written = stored.editedAt ?? json.moment("timestamp")
        else { return false }
        return id.timestamp > written
    }

    /// The link in the text whose preview this file is, without a signature.
    private func previewedLink(of file: ListedFile) -> Substring? {
        let embed = json.elements("embeds").first { embed in
            let address: JSON? = embed["video"]?["url"] ?? embed["thumbnail"]?["url"]
            return Self.isPreview(embed) && address == file.json["url"]
        }
        guard let link = embed?["url"]?.stringValue else { return nil }
        return BridgeFiles.path(link)
    }

    /// The file of an embed or a component that was removed here, and that this upload may be.
    private func removedFile(at address: String, of stored: Message?) -> StoredFile? {
        let link = BridgeFiles.path(address)
        guard let stored, format.addresses.isAttachment(address), !wasAdded(link, after: stored) else { return nil }
        let name = FileName.clean(String(link))
        return stored.removedInnerFiles.first { $0.name == name }
    }

    /// Gives the pictures that were not fetched their stored addresses. Intact ones may share the name, so they pair in order.
    private func keepingInnerFiles(of stored: Message, in imported: Message) async -> Message {
        var (message, unpaired, paired) = (imported, stored.innerFiles, [String: String]())
        let parts = await JSON.array([imported.embeds, imported.components]).changingAddresses { address in
            guard let removed = removedFile(at: address, of: stored) else { return address }
            if paired[address] == nil, let index = unpaired.firstIndex(where: { $0.name == removed.name }) {
                paired[address] = unpaired.remove(at: index).address
            }
            return paired[address] ?? removed.address
        }
        if let both = parts.arrayValue { (message.embeds, message.components) = (both[0], both[1]) }
        let shown = FileAddress.files(stored.attachments, shownIn: parts)
        message.attachments += stored.attachments.filter { shown.contains($0.id) }
        return message
    }

    /// Completes the import of `exported`. Nil if a retry gains no file.
    func finished(_ imported: Message, keeping stored: Message?) async -> Message? {
        var message = imported
        if let stored {
            message = await keepingInnerFiles(of: stored, in: imported)
            let (names, inside) = (ListedFile.all(of: whole).map(\.name), stored.filesInside)
            message.attachments += stored.attachments.filter { file in
                !inside.contains(file.id) && names.contains(where: file.isCopy)
            }
        }
        // A preview has become a file, so one that is made here would show it twice.
        let previews = previewFiles.map(\.name)
        if message.embeds == [], message.attachments.contains(where: { previews.contains($0.filename) }) {
            message.flags |= MessageLimits.suppressEmbedsFlag
        }
        guard let stored else { return message }
        guard isRetry else {
            // Nobody can edit a forward.
            message.snapshots = stored.snapshots
            return message
        }
        // An edit made here stays, and one made there comes by itself.
        guard stored.editedAt == editedAt else {
            return FileRepair(stored: stored, isChanged: true).applying(message, isWhole: false)
        }
        return message.storedFiles.count > stored.storedFiles.count ? message : nil
    }
}

extension Attachment {
    /// An edit on Discord can mark a file as a spoiler, or unmark it.
    fileprivate func isCopy(of name: String) -> Bool {
        filename.trimmingPrefix("SPOILER_") == name.trimmingPrefix("SPOILER_")
    }
}
