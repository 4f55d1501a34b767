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

    /// The JSON of `payload_json` with the fields that it lacks; nil where there are neither.
    func completing(_ payload: JSON?) -> JSON? {
        guard !body.isEmpty else { return payload }
        guard let payload else { return .object(body) }
        guard case .object(var object) = payload else { return payload }
        for member in body.members where object[member.key] == nil { object[member.key] = member.value }
        return .object(object)
    }

    /// A body of `application/x-www-form-urlencoded`.
    static func body(ofQuery bytes: some Sequence<UInt8>) -> JSON {
        var fields = FormFields()
        var payload: JSON?
        for (name, value) in QueryParameters(String(decoding: Array(bytes), as: UTF8.self)).pairs {
            if name == "payload_json", let json = try? JSON.parse(Array(value.utf8)) {
                payload = json
            } else {
                fields.add(name, value)
            }
        }
        return fields.completing(payload) ?? JSON.object(JSONObject())
    }
}
