/// A bot's message that one person sees. It is in no channel's log, and is kept only for edits and for its components.
public struct EphemeralMessage: Sendable {
    /// The members of a body that an edit may replace.
    private static let editable = ["content", "embeds", "components", "allowed_mentions"]

    /// The message create that gives the message as it is.
    public private(set) var body: JSON
    public private(set) var files: [Attachment]
    /// The message object.
    public var shown: JSON

    public init(body: JSON, files: [Attachment], shown: JSON) {
        self.body = body.keeping(Self.editable + ["flags"])
        self.files = files
        self.shown = shown
    }

    /// Whether a message create asks for an ephemeral message. It reads `flags` as `MessageDraft` does, so that none is published by mistake.
    public static func isWanted(by body: JSON) -> Bool {
        var reader = BodyReader(body)
        return (reader.integer("flags", in: 0...Int(Int32.max)).value ?? 0) & MessageLimits.ephemeralFlag != 0
    }

    /// Applies an edit to `body` and `files`.
    public mutating func apply(_ change: JSON, adding new: [Attachment], contentLimit: Int) throws(APIError) {
        let edit = try MessageEdit(
            json: change, messageFlags: shown["flags"]?.intValue ?? 0, contentLimit: contentLimit)
        body = body.overlaid(with: change.keeping(Self.editable))
        if let flags = edit.flags { body = body.overlaid(with: ["flags": JSON(flags)]) }
        if let listed = edit.attachments {
            files = files.compactMap { file in listed.first { $0.id == file.id.rawValue }?.applied(to: file) }
        }
        files += new
        guard files.count <= MessageLimits.attachments else {
            throw .form(
                ["attachments"], code: "BASE_TYPE_MAX_LENGTH",
                message: "Must be \(MessageLimits.attachments) or fewer in length.")
        }
    }
}
