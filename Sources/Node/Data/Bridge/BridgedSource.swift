import FluxCore

/// A message of Discord's, and what the bridge takes of it. It does no I/O.
struct BridgedSource {
    let json: JSON
    /// It is read again only for the files that its copy lacks.
    let isRetry: Bool
    private let format: DiscordFormat

    init(_ json: JSON, format: DiscordFormat, isRetry: Bool = false) {
        (self.json, self.format, self.isRetry) = (json, format, isRetry)
    }

    var editedAt: Timestamp? { json.moment("edited_timestamp") }
    var suppressesEmbeds: Bool { (json["flags"]?.intValue ?? 0) & MessageLimits.suppressEmbedsFlag != 0 }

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

    /// In the exporter's format. Nobody could vote in a poll, and an edit brings only the attachments that are new.
    func exported(keeping stored: Message?) -> JSON {
        let question = json["poll"]?["question"]?.label("text", limit: 300).map { "📊 \($0)" }
        // Other kinds of preview would become a sender's embed here, whose text is read as Markdown.
        let embeds = json.elements("embeds").filter { copy(of: $0, in: stored) == nil }.filter { embed in
            !Self.isPreview(embed) || !suppressesEmbeds && embed["type"]?.stringValue.flatMap(PreviewKind.init) != nil
        }
        let lines = [json.label("content", limit: ExportedMessage.contentLimit), question].compactMap(\.self)
        return format.message(
            json.overlaid(with: [
                "embeds": .array(embeds), "poll": nil, "content": .string(lines.joined(separator: "\n")),
                "attachments": .array(newAttachments(keeping: stored)), "reactions": [], "tts": false,
            ]))
    }

    /// A missing one is known by the link in its place, because names repeat. So a retry brings back none that was removed here.
    private func newAttachments(keeping stored: Message?) -> [JSON] {
        guard let stored else { return json.elements("attachments") }
        guard !stored.hasExpiredFiles else { return [] }
        let text = json["content"]?.stringValue ?? ""
        return json.elements("attachments").filter { file in
            let link = BridgeFiles.path(file["url"]?.stringValue ?? "")
            if !link.isEmpty, stored.content.ranges(of: link).count > text.ranges(of: link).count { return true }
            let name = FileName.clean(file["filename"]?.stringValue ?? "")
            return !isRetry && !stored.attachments.contains { $0.isCopy(of: name) }
        }
    }

    /// The file that a GIF or a pasted link to an upload has become here. An edit keeps it, since its source may be gone.
    private func copy(of embed: JSON, in stored: Message?) -> Attachment? {
        guard let stored, Self.isPreview(embed),
            let address = (embed["video"]?["url"] ?? embed["thumbnail"]?["url"])?.stringValue
        else { return nil }
        let (name, inside) = (FileName.clean(String(address.prefix { $0 != "?" })), stored.filesInside)
        guard !attachmentNames.contains(name) else { return nil }
        return stored.attachments.first { $0.filename == name && !inside.contains($0.id) }
    }

    private var attachmentNames: [String] {
        json.elements("attachments").compactMap { $0["filename"]?.stringValue.map(FileName.clean) }
    }

    /// Completes the import of `exported`. Nil if a retry gains no file.
    func finished(_ imported: Message, keeping stored: Message?) -> Message? {
        var message = imported
        // Every preview has become a file, so one that is made here would show it twice.
        if hasPreviews, message.embeds == [], message.attachments.count > newAttachments(keeping: stored).count {
            message.flags |= MessageLimits.suppressEmbedsFlag
        }
        guard let stored else { return message }
        let names = attachmentNames + json.elements("embeds").compactMap { copy(of: $0, in: stored)?.filename }
        let inside = stored.filesInside
        message.attachments += stored.attachments.filter { file in
            !inside.contains(file.id) && names.contains(where: file.isCopy)
        }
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
    fileprivate func isCopy(of name: String) -> Bool { filename == name || filename == "SPOILER_" + name }
}
