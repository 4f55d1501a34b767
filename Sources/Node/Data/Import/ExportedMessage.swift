import FluxCore

/// A message of an export that has passed the checks without which it cannot be stored.
struct ExportedMessage {
    /// Unicode scalar values of a text. Mentions that became names make it longer than Discord's 4,000.
    static let contentLimit = 16_000

    let json: JSON
    let id: MessageID
    let author: JSON
    let authorID: UserID
    /// Nil for a kind that Flux does not have.
    let kind: MessageKind?
    let content: String
    let file: String
    let line: Int
    /// What was too long, and is cut.
    let changes: [FieldChange]

    /// Throws the fields that are wrong.
    init(_ original: JSON, file: String, line: Int, now: Timestamp) throws(APIError) {
        let fitted = try Fitted<String>(original, reading: Self.readSizes)
        let json = fitted.json
        (content, changes) = (fitted.value, fitted.changes)
        var reader = BodyReader(json)
        id = reader.require("id", reader.snowflake("id")) ?? MessageID(0)
        // A channel's next ids have to be greater. Those of a node run up to five minutes ahead.
        if id.timestamp > now.adding(seconds: 600) {
            reader.refuse("id", code: "", message: "Its timestamp is in the future.")
        }
        author = json["author"] ?? .null
        authorID = author["id"]?.snowflakeValue ?? UserID(0)
        if authorID == UserID(0) { reader.refuse("author.id", code: "", message: "Value is not a snowflake.") }
        let number = ExportFormat.number(of: json["type"] ?? "Default", in: ExportFormat.importedMessageKinds)
        kind = number.flatMap(MessageKind.init)
        let isBlank = content.isEmpty && json.elements("embeds").isEmpty && json.elements("attachments").isEmpty
        if kind == nil, isBlank || number.map(ExportFormat.foreignNotices.contains) == true {
            reader.refuse("type", code: "", message: "Flux has no system message of type \(json.label("type") ?? "?").")
        }
        try reader.finish()
        (self.json, self.file, self.line) = (json, file, line)
    }

    /// Returns the text.
    private static func readSizes(_ reader: inout BodyReader) -> String? {
        for key in ["attachments", "embeds", "stickers", "reactions"] { _ = reader.list(key, count: 0...100) }
        for key in ["mentions", "inlineEmojis"] { _ = reader.list(key, count: 0...4_000) }
        return reader.string("content", length: 0...contentLimit).value ?? ""
    }

    /// The fields that only `flux export` writes.
    var own: JSON? { json["flux"] }

    /// The poll that a result is about.
    var closedPoll: (id: MessageID, question: String)? {
        guard kind == .pollResult, let id = json["reference"]?["messageId"]?.snowflakeValue else { return nil }
        let field = json.elements("embeds").first?.elements("fields").first { $0["name"] == "poll_question_text" }
        return field?.label("value", limit: 300).map { (id, $0) }
    }

    /// On Discord only webhooks are bots without a discriminator.
    var isOfWebhook: Bool {
        own.map { $0["isWebhook"] == true } ?? (author["isBot"] == true && author["discriminator"] == "0000")
    }
}

extension Emoji {
    /// Reads an emoji of an export. In a custom one's name, `_` replaces what Flux does not allow.
    init?(exported json: JSON?) {
        guard let json, let name = json["name"]?.stringValue else { return nil }
        let allowed = name.unicodeScalars.prefix(32).map { Self.isName(String($0)) ? String($0) : "_" }.joined()
        self.init(pathSegment: json["id"]?.snowflakeValue.map { "\(allowed.isEmpty ? "_" : allowed):\($0)" } ?? name)
        animated = id != nil && json["isAnimated"] == true
    }
}
