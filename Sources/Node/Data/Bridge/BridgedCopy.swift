import FluxCore

/// A message from here in the form of Discord's webhooks, within their limits.
struct BridgedCopy {
    static let contentLimit = 2_000
    /// Of all files together, in a guild without boosts. Some room is left for the rest of the form.
    static let uploadLimit: Int64 = (10 << 20) - (64 << 10)

    let message: Message
    var author: User?
    /// Of the people whom it names, as far as they have one.
    var discordIDs: [UserID: UserID] = [:]
    var names: [UserID: String] = [:]
    /// Webhooks cannot reply, so a line links to the message.
    var reply: (name: String, link: String)?
    private let origin: String

    init(_ message: Message, origin: String) { (self.message, self.origin) = (message, origin) }

    /// The files that fit. The others become links.
    var uploads: [Attachment] {
        var room = Self.uploadLimit
        return message.attachments.filter { file in
            guard file.size <= room else { return false }
            room -= file.size
            return true
        }
    }

    /// - Parameter uploaded: the names of the form's files.
    func body(uploaded: [String]) -> JSON {
        let avatar = author.flatMap { user in user.avatar.map { JSON.string("\(origin)/avatars/\(user.id)/\($0).png") }
        }
        let files = uploaded.enumerated().map { index, name -> JSON in ["id": JSON(index), "filename": .string(name)] }
        let body = JSON.present([
            "username": .string(Self.username(author?.globalName ?? author?.username ?? "")), "avatar_url": avatar,
            "attachments": .array(files), "flags": JSON(message.flags & (MessageLimits.suppressEmbedsFlag | 4_096)),
        ])
        return body.overlaid(with: edit)
    }

    /// The files on Discord that the message still has here. Discord may change a file's name or its size.
    func remaining(of files: [JSON]) -> [JSON] {
        files.filter { file in
            message.hasExpiredFiles || files.count <= message.attachments.count
                || message.attachments.contains {
                    file["filename"] == .string($0.filename) || file["size"]?.intValue == Int($0.size)
                }
        }.map { ["id": $0["id"] ?? .null] }
    }

    /// Text beyond the limit goes on in an embed, so that a message has one copy.
    var edit: JSON {
        let text = self.text.unicodeScalars
        var end = text.startIndex
        var length = 0
        while end < text.endIndex, length + text[end].utf16.count <= Self.contentLimit {
            length += text[end].utf16.count
            end = text.index(after: end)
        }
        var embeds: [JSON] = []
        if end < text.endIndex {
            embeds = [["description": .string(EmbedFitter.cut(String(text[end...]), 4_000) ?? "…")]]
        } else {
            let own = (message.embeds.arrayValue ?? []).filter { $0["type"]?.stringValue ?? "rich" == "rich" }
            embeds = own.map { embed in
                var kept = embed.keeping("title", "description", "url", "color", "timestamp", "fields")
                kept["author"] = embed["author"]?.keeping(["name", "url"])
                kept["footer"] = embed["footer"]?.keeping(["text"])
                for key in ["image", "thumbnail"] where embed[key]?["url"]?.stringValue?.hasPrefix("http") == true {
                    kept[key] = embed[key]?.keeping(["url"])
                }
                return kept
            }.filter { !$0.isEmpty }.map(JSON.object)
        }
        let mentions: JSON = [
            "parse": message.mentionEveryone ? ["everyone"] : [],
            "roles": .array(message.mentionRoles.prefix(100).map { JSON($0) }),
            "users": .array(Set(message.mentions.compactMap { discordIDs[$0] }).sorted().map { JSON($0) }),
        ]
        return ["content": .string(String(text[..<end])), "embeds": .array(embeds), "allowed_mentions": mentions]
    }

    private var text: String {
        var content = message.mentioningText
        for (id, name) in names.sorted(by: { $0.key < $1.key }) {
            let shown = discordIDs[id].map { "<@\($0)>" } ?? "@\(Self.plain(name))"
            content = content.replacing("<@\(id)>", with: shown).replacing("<@!\(id)>", with: shown)
        }
        let sent = Set(uploads.map(\.id))
        var lines = [reply.map { "-# ↪ [\(Self.plain($0.name))](<\($0.link)>)" }, content]
        if let forward = message.snapshots.arrayValue?.first?["message"] {
            let quoted = forward["content"]?.stringValue ?? ""
            lines += ["-# ↪ Forwarded", quoted.isEmpty ? nil : ">>> \(quoted)"]
        }
        lines.append(message.poll?["question"]?["text"]?.stringValue.map { "📊 \($0)" })
        lines += message.stickers.map {
            "[\(Self.plain($0.name))](\(origin)/stickers/\($0.id).\($0.format == .gif ? "gif" : "png"))"
        }
        lines += message.attachments.filter { !sent.contains($0.id) }.map {
            $0.url(base: origin, channelID: message.fileChannelID)
        }
        return lines.compactMap(\.self).filter { !$0.isEmpty }.joined(separator: "\n")
    }

    /// A name without what Discord would read as markup.
    private static func plain(_ name: String) -> String { name.filter { !"[]()<>*_~|`\\@".contains($0) } }

    /// Discord refuses names with these words, so a hair space goes inside them.
    static func username(_ name: String) -> String {
        var shown = name.filter { !"@#:`".contains($0) }.withoutSpaceAround
        shown = shown.replacing(/(?i)(d)(iscord)|(c)(lyde)|^(e)(veryone)$|^(h)(ere)$/) { match in
            "\(match.0.prefix(1))\u{200A}\(match.0.dropFirst())"
        }
        return shown.isInvisible ? "Flux" : String(shown.unicodeScalars.prefix(shown.utf16.count > 80 ? 40 : 80))
    }
}
