/// The `type` of an interaction that a person begins.
public enum InteractionKind: Int, Sendable {
    case command = 2
    case component, autocomplete, modal
}

/// The body of `POST /interactions`. `InteractionInput` checks its `data`.
public struct InteractionRequest: Sendable {
    public let kind: InteractionKind
    public let applicationID: ApplicationID
    public let channelID: ChannelID
    /// The id of the command, of the component's message, or of the modal.
    public let subjectID: Snowflake
    public let nonce: String?
    /// The client's language, where it is not the account's.
    public let locale: String?
    public let data: JSON

    public init(_ body: JSON) throws(APIError) {
        func id(_ key: String, _ reader: inout BodyReader) -> Snowflake {
            reader.require(key, reader.snowflake(key)) ?? Snowflake(0)
        }
        var reader = BodyReader(body)
        kind =
            reader.require("type", reader.choice("type", of: [2, 3, 4, 5])).flatMap(InteractionKind.init) ?? .command
        applicationID = id("application_id", &reader)
        channelID = id("channel_id", &reader)
        nonce = MessageFields.text(ofNonce: MessageFields.nonce(from: &reader, body["nonce"]))
        locale = reader.string("locale", length: 2...10).value
        if locale?.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }) == false {
            reader.refuse("locale", code: "BASE_TYPE_INVALID", message: "Must be a locale, such as en-US.")
        }
        data = reader.require("data", reader.object("data")) ?? [:]
        var inner = BodyReader(data, path: ["data"])
        subjectID = kind == .component ? id("message_id", &reader) : id("id", &inner)
        reader.merge(inner)
        try reader.finish()
    }
}
