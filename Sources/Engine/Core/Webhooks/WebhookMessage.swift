/// The body of a webhook's message or edit, split into the author's face and the part that the channel reads.
public struct WebhookMessage: Sendable, Equatable {
    public let username: String?
    public let avatarURL: String?
    public let body: JSON

    /// The request for a post that begins with this message.
    package func post() throws(APIError) -> JSON {
        var reader = BodyReader(body)
        let name = reader.name("thread_name", 1...100).value
        try reader.finish()
        guard let name else {
            throw APIError(
                status: 400, code: 220001,
                message: "Webhooks posted to forum channels must have a thread_name or thread_id")
        }
        return ["name": .string(name), "applied_tags": body["applied_tags"] ?? .null, "message": body]
    }

    /// - Parameters:
    ///   - hasApplication: whether a bot would hear of a click on its components.
    ///   - withComponents: whether a webhook without an application asked for its components to count.
    public init(json: JSON, hasApplication: Bool, withComponents: Bool) throws(APIError) {
        var reader = BodyReader(json)
        username = reader.optionalName("username", Webhook.nameLength).value
        avatarURL = reader.optionalLink("avatar_url").value
        var body = json.objectValue ?? JSONObject()
        // The answer to a reply or a forward shows another's message, and a token grants no reading.
        body["message_reference"] = nil
        if !hasApplication, !withComponents { body["components"] = nil }
        if !hasApplication, Self.isInteractive(body["components"]) {
            reader.refuse(
                "components", code: "COMPONENT_INTERACTIVE_NOT_ALLOWED",
                message: "Only an application's webhook can send buttons without a link, and menus.")
        }
        try reader.finish()
        self.body = .object(body)
    }

    private static func isInteractive(_ json: JSON?) -> Bool {
        guard let json else { return false }
        if let elements = json.arrayValue { return elements.contains(where: isInteractive) }
        return json["custom_id"]?.isNull == false || isInteractive(json["components"])
            || isInteractive(json["accessory"])
    }
}
