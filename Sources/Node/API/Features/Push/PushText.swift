import FluxCore

/// A message as one line of plain text, without its spoilers.
struct PushText: Sendable {
    struct Names: Sendable {
        var guild: String?
        var users: [UserID: String] = [:]
        var roles: [RoleID: String] = [:]
        var channels: [ChannelID: String] = [:]
    }

    /// A part of the text that a device may put into its own language or time zone.
    struct Phrase: Sendable {
        let text: String
        let type: String
        var value: JSON?
        var style: String?

        static let ageRestricted = Phrase(text: "🔞", type: "age_restricted")
        static let voice = Phrase(text: "🎤", type: "voice")
        static let messageMoved = Phrase(text: "Moved your message to a forum", type: "message_moved")

        static func sticker(_ name: String) -> Phrase { Phrase(text: PushText.line(name, limit: 100), type: "sticker") }

        static func files(_ noun: String, count: Int) -> Phrase {
            Phrase(text: "\(count) \(noun)\(count == 1 ? "" : "s")", type: noun + "s", value: JSON(count))
        }

        var json: JSON {
            var object = JSONObject()
            object["text"] = JSON.string(text)
            object["type"] = JSON.string(type)
            object["value"] = value
            object["style"] = style.map(JSON.string)
            return .object(object)
        }
    }

    static let spoiler = "▮▮▮"
    private static let (lengthLimit, phraseLimit) = (300, 8)

    private(set) var text = ""
    /// In the order of the text.
    private(set) var phrases: [Phrase] = []

    init(_ summary: PushSummary, names: Names) {
        switch summary {
        case .phrase(let phrase): add(phrase)
        case .markdown(let tokens):
            var previous: MarkdownToken?
            for token in MarkdownRenderer.withoutSpoilers(tokens, shownAs: Self.spoiler) {
                if previous == .close(.item), token == .open(.item) { text = text.withoutSpaceAround + ", " }
                add(token, names: names)
                previous = token
            }
        }
        let line = Self.line(text, limit: Self.lengthLimit)
        (text, phrases) = (line, phrases.filter { line.contains($0.text) })
    }

    /// Control characters count as spaces, so no character takes more than four bytes of JSON.
    static func line(_ text: String, limit: Int) -> String {
        let words = text.unicodeScalars.split { $0.value < 0x20 || $0.properties.isWhitespace }
        return PushPayload.cut(words.map { String($0) }.joined(separator: " "), to: limit).stringValue ?? ""
    }

    private mutating func add(_ token: MarkdownToken, names: Names) {
        switch token {
        case .text(let words), .code(let words), .url(let words), .command(let words): text += words
        case .page(let page): text += PageWords(locale: "en")[page]
        case .codeBlock(let code): text += " \(code) "
        case .user(let id): text += "@" + (names.users[id] ?? "?")
        case .role(let id): add("@", names.roles[id], or: "deleted role", "deleted_role")
        case .channel(let id): add("#", names.channels[id], or: "No access", "hidden_channel")
        case .emoji(let name, _, _): text += ":\(name):"
        case .time(let time, let style):
            add(Phrase(text: time.minuteText, type: "time", value: JSON(Int(time.seconds)), style: style))
        case .close(.paragraph), .close(.heading), .close(.subtext): text += " "
        case .open, .close: break
        }
    }

    private mutating func add(_ sign: String, _ name: String?, or missing: String, _ type: String) {
        if let name { text += sign + name } else { add(Phrase(text: sign + missing, type: type)) }
    }

    private mutating func add(_ phrase: Phrase) {
        text += phrase.text
        if phrases.count < Self.phraseLimit { phrases.append(phrase) }
    }
}
