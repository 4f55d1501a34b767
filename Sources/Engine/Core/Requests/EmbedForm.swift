/// Reads the embeds of a message. What is left has the types that libraries parse, and nothing but what a sender may set: the
/// rest of an embed is the server's to say.
struct EmbedForm {
    /// How many characters all embeds show.
    private var characters = 0
    /// How many characters the descriptions of pictures may still have. They are cut beyond that.
    private var altTextRoom = 2_000

    /// Nil where the key is missing; an empty array where it is null. An embed that shows nothing is left out.
    static func list(from reader: inout BodyReader) -> JSON? {
        var form = EmbedForm()
        let field = reader.parts("embeds", count: 0...MessageLimits.embeds) { form.read(&$0) }
        guard field.isPresent else { return nil }
        return .array((field.value ?? []).compactMap(\.self))
    }

    private mutating func read(_ reader: inout BodyReader) -> JSON? {
        let before = characters
        var embed = JSONObject()
        embed["title"] = text("title", 256, &reader)
        embed["description"] = text("description", 4096, &reader)
        embed["url"] = reader.optionalLink("url").json
        if !reader.isBlank("timestamp") {
            embed["timestamp"] = reader.timestamp("timestamp").value.map { .string($0.iso8601) }
        }
        embed["footer"] = part("footer", showing: "text", &reader) { form, footer in
            [
                "text": form.counted(footer.text("text", length: 0...2048).value),
                "icon_url": footer.optionalMedia("icon_url").json,
            ]
        }
        for key in ["image", "thumbnail"] {
            embed[key] = part(key, showing: "url", &reader) { form, picture in
                [
                    "url": picture.optionalMedia("url").json,
                    "description": form.altText(&picture),
                ]
            }
        }
        embed["author"] = part("author", showing: "name", &reader) { form, author in
            [
                "name": form.counted(author.text("name", length: 0...256).value),
                "url": author.optionalLink("url").json,
                "icon_url": author.optionalMedia("icon_url").json,
            ]
        }
        let fields = reader.parts("fields", count: 0...25) { field in
            // Both may be empty: so bots make columns.
            JSON(members: [
                "name": requiredText("name", 256, &field), "value": requiredText("value", 1024, &field),
                "inline": .bool(field.bool("inline").value ?? false),
            ])
        }
        if let fields = fields.value, !fields.isEmpty { embed["fields"] = .array(fields) }
        let colour = reader.integer("color", in: 0...0xFF_FFFF).value
        if before <= MessageLimits.embedCharacters, characters > MessageLimits.embedCharacters {
            reader.refuse(
                code: "MAX_EMBED_SIZE_EXCEEDED",
                message: "Embed size exceeds maximum size of \(MessageLimits.embedCharacters)")
        }
        guard !embed.isEmpty else { return nil }
        embed["color"] = colour.map { JSON($0) }
        embed["type"] = "rich"
        return .object(embed)
    }

    /// Nil where its main member is missing or null, or it shows nothing. Senders write such parts when they have no picture.
    private mutating func part(
        _ key: String, showing main: String, _ reader: inout BodyReader,
        _ read: (inout EmbedForm, inout BodyReader) -> KeyValuePairs<String, JSON?>
    ) -> JSON? {
        guard let part = reader.part(key, { JSON(members: read(&self, &$0)) }).value, let shown = part[main],
            shown != "" || part["icon_url"] != nil
        else { return .none }
        return part
    }

    /// Nil where there is none, or an empty one.
    private mutating func text(_ key: String, _ limit: Int, _ reader: inout BodyReader) -> JSON? {
        counted(reader.text(key, length: 0...limit).value.flatMap { $0.isEmpty ? nil : $0 })
    }

    private mutating func altText(_ picture: inout BodyReader) -> JSON? {
        let text = EmbedFitter.cut(picture.json("description").value?.stringValue, altTextRoom)
        altTextRoom -= text?.unicodeScalars.count ?? 0
        return text.map(JSON.string)
    }

    private mutating func requiredText(_ key: String, _ limit: Int, _ reader: inout BodyReader) -> JSON? {
        counted(reader.require(key, reader.text(key, length: 0...limit)))
    }

    private mutating func counted(_ text: String?) -> JSON? {
        characters += text?.unicodeScalars.count ?? 0
        return text.map(JSON.string)
    }
}

extension JSON {
    /// An object of those members that have a value.
    public init(members: KeyValuePairs<String, JSON?>) {
        self = .object(
            JSONObject(members.compactMap { key, value in value.map { JSONObject.Member(key: key, value: $0) } }))
    }
}

extension BodyField<String> {
    /// The text as JSON; nil where it is missing or null.
    var json: JSON? { value.map(JSON.string) }
}
