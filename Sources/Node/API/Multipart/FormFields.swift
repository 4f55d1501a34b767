import FluxCore

/// The fields of a form in place of a JSON body, as scripts send them. Text stays text; what is more than that in a body is JSON in
/// its field.
struct FormFields: Sendable {
    /// A message's other fields, besides `content` and `nonce`.
    private static let flags: Set = ["tts", "enforce_nonce"]
    private static let nested: Set = [
        "embeds", "allowed_mentions", "message_reference", "components", "sticker_ids", "attachments", "poll",
    ]

    private static let names = ["payload_json", "content", "nonce", "flags"] + Array(flags) + Array(nested)

    /// The fields so far.
    private(set) var body = JSONObject()

    /// Whether a part of this name is a field of a message, whatever its header says: aiohttp gives a file name to all bytes.
    static func isField(_ name: String) -> Bool {
        names.contains(where: name.hasSameBytes)
    }

    /// Takes a field; the last one of a name counts. Throws if its JSON is beyond a limit.
    mutating func add(_ name: String, _ text: String) throws(APIError) {
        if Self.flags.contains(name), text.utf8.count <= 5, let truth = QueryParameters.truth(text) {
            body[name] = .bool(truth)
        } else if Self.nested.contains(name), let json = try Self.json(text, in: name, limits: .frame) {
            body[name] = json
        } else {
            body[name] = .string(text)
        }
    }

    /// Nil if the text is not JSON.
    private static func json(_ text: String, in name: String, limits: JSONLimits) throws(APIError) -> JSON? {
        do throws(APIError) {
            return try JSON.parse(input: text.utf8, limits: limits)
        } catch {
            guard var form = error.form else { return .none }
            for index in form.entries.indices { form.entries[index].path.insert(name, at: 0) }
            throw APIError(status: error.status, code: error.code, message: error.message, form: form)
        }
    }

    /// The JSON of `payload_json` with the fields that it lacks; nil where there are neither. Throws if together they are beyond
    /// `CharacterLimits`.
    func completing(_ payload: JSON?) throws(APIError) -> JSON? {
        guard !body.isEmpty else { return payload }
        guard var object = (payload ?? [:]).objectValue else { return payload }
        for member in body.members where object[member.key] == nil { object[member.key] = member.value }
        try JSON.object(object).checkCharacters()
        return .object(object)
    }

    /// A body of `application/x-www-form-urlencoded`.
    static func body(ofQuery bytes: [UInt8], limits: JSONLimits) throws(APIError) -> JSON {
        let query = QueryParameters(bytes: bytes, limit: 64)
        var room = limits.bytes
        // `payload_json` is measured when it is parsed.
        for (name, value) in query.pairs
        where !limits.isPicture(value, under: name) && !name.hasSameBytes(as: "payload_json") {
            room -= name.utf8.count + value.utf8.count
            guard room >= 0 else { throw .tooLarge([name], limit: limits.bytes) }
        }
        try query.checkLimits()
        var fields = FormFields()
        var payload: JSON?
        for (name, value) in query.pairs {
            if name != "payload_json" {
                try fields.add(name, value)
            } else if let json = try json(value, in: name, limits: limits) {
                payload = json
            }
        }
        return try fields.completing(payload) ?? JSON.object(JSONObject())
    }
}
