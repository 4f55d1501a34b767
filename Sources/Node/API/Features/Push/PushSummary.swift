import FluxCore

/// What stands for a message in a notification. `web/src/core/notifications/examples.json` keeps the page in step.
enum PushSummary: Sendable {
    case markdown([MarkdownToken])
    case phrase(PushText.Phrase)

    init(text: String) { self = .markdown(MarkdownParser.parse(text)) }

    init(_ sent: JSON) {
        let isForward = (sent["content"]?.stringValue ?? "").isEmpty
        let message = isForward ? sent.elements("message_snapshots").first?["message"] ?? sent : sent
        let files = message.elements("attachments")
        func all(_ type: String) -> Bool {
            files.allSatisfy { $0["content_type"]?.stringValue?.hasPrefix(type) == true }
        }
        let text = Self.text(of: message)
        if !text.isEmpty {
            self.init(text: text)
        } else if sent["type"]?.intValue == MessageKind.messageMoved.rawValue {
            self = .phrase(.messageMoved)
        } else if let name = message.elements("sticker_items").first?["name"]?.stringValue {
            self = .phrase(.sticker(name))
        } else if files.first?["waveform"]?.stringValue != nil {
            self = .phrase(.voice)
        } else if !files.isEmpty {
            self = .phrase(.files(all("image/") ? "photo" : all("video/") ? "video" : "file", count: files.count))
        } else {
            let embed = message.elements("embeds").first
            self.init(text: embed?["title"]?.stringValue ?? embed?["description"]?.stringValue ?? "")
        }
    }

    var mentions: (users: [UserID], roles: [RoleID], channels: [ChannelID]) {
        var found: (users: [UserID], roles: [RoleID], channels: [ChannelID]) = ([], [], [])
        guard case .markdown(let tokens) = self else { return found }
        for token in tokens {
            switch token {
            case .user(let id): found.users.append(id)
            case .role(let id): found.roles.append(id)
            case .channel(let id): found.channels.append(id)
            default: break
            }
        }
        return found
    }

    /// Of a message or a component.
    private static func text(of part: JSON) -> String {
        if let text = part["content"]?.stringValue, !text.isEmpty { return text }
        if let question = part["poll"]?["question"]?["text"]?.stringValue { return question }
        guard part["spoiler"]?.boolValue != true else { return "" }
        return part.elements("components").map(text).filter { !$0.isEmpty }.joined(separator: "\n")
    }
}
