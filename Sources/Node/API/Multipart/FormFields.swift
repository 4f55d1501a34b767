import FluxCore

/// The fields of a form in place of a JSON body, as scripts send them. Text stays text; what is more than that in a body is JSON in
/// its field.
struct FormFields: Sendable {
    /// A message's other fields, besides `content` and `nonce`.
    private static let flags: Set = ["tts", "enforce_nonce"]
    private static let nested: Set = [
        "embeds", "allowed_mentions", "message_reference", "components", "sticker_ids", "attachments", "poll",
    ]

    /// The fields so far.
    private(set) var body = JSONObject()

    /// Whether a part of this name is a field of a message, whatever its header says: aiohttp gives a file name to all bytes.
    static func isField(_ name: String) -> Bool {
        ["payload_json", "content", "nonce", "flags"].contains(name) || flags.contains(name) || nested.contains(name)
    }

    /// Takes a field; the last one of a name counts.
    mutating func add(_ name: String, _ text: String) {
        if Self.flags.contains(name), let truth = QueryParameters.truth(text) {
            body[name] = .bool(truth)
        } else if Self.nested.contains(name), let json = try? JSON.parse(Array(text.utf8)) {
            body[name] = json
        } else {
            body[name] = .string(text)
        }
    }

    /// A body of `application/x-www-form-urlencoded`.
    static func body(ofQuery bytes: some Sequence<UInt8>) -> JSON {
        var fields = FormFields()
        for (name, value) in QueryParameters(String(decoding: Array(bytes), as: UTF8.self)).pairs {
            fields.add(name, value)
        }
        return .object(fields.body)
    }
}
