import FluxCore

/// A file of a message that `DiscordFormat` has rewritten: an attachment, a pasted link to an upload, a sticker or a GIF's video.
struct ListedFile {
    let json: JSON
    /// The address of a GIF's thumbnail.
    var still: String?

    static func all(of message: JSON) -> [ListedFile] {
        let videos = message.elements("embeds").compactMap { embed -> ListedFile? in
            guard let video = embed["video"] else { return nil }
            return ListedFile(json: video, still: embed["thumbnail"]?["url"]?.stringValue)
        }
        return message.elements("attachments").map { ListedFile(json: $0) } + videos
    }

    /// Without the signature, which each read renews.
    var link: Substring { BridgeFiles.path(json["url"]?.stringValue ?? "") }

    /// The name of its copy here.
    var name: String { FileName.clean(json["fileName"]?.stringValue ?? String(link)) }
}
