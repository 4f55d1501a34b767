/// One use of a command, a component or a modal, as it is kept for the bot's answers.
public struct Interaction: Sendable {
    /// Seconds for the first answer. Discord allows 3; more lets it outlast a failover or a RESUME.
    public static let answerSeconds = 10
    /// Seconds in which its token is valid.
    public static let tokenSeconds = 15 * 60
    /// Seconds in which a modal can be submitted.
    public static let modalSeconds = 60 * 60

    /// The raw values are stored.
    public enum State: Int, Sendable {
        case waiting = 0
        /// One callback has claimed it and is being carried out.
        case answering = 1
        case answered = 2
        case failed = 3
    }

    public let id: Snowflake
    public let kind: InteractionKind
    public let applicationID: ApplicationID
    public let userID: UserID
    public let channelID: ChannelID
    public var guildID: GuildID?
    public var nonce: String?
    public var commandID: Snowflake?
    /// The message whose component began it, also by way of a modal.
    public var sourceID: MessageID?
    /// The type of the option that autocomplete asks about.
    public var focusedType: Int?
    /// All its messages are ephemeral, because the person may not write in the channel.
    public var isPrivate = false
    /// The `interaction_metadata` of its messages.
    public var metadata: JSON = .null
    public var state = State.waiting
    /// The message that `@original` means.
    public var originalID: MessageID?
    /// The modal that the bot answered with, until it has answered the submission.
    public var modal: JSON?

    public init(
        id: Snowflake, kind: InteractionKind, applicationID: ApplicationID, userID: UserID, channelID: ChannelID
    ) {
        self.id = id
        self.kind = kind
        self.applicationID = applicationID
        self.userID = userID
        self.channelID = channelID
    }

    /// The members by which the person's client recognises events about it.
    public var receipt: JSON { ["id": JSON(id), "nonce": nonce.map(JSON.string) ?? .null] }

    /// The interaction that opened the modal which this one submits.
    public var openerID: Snowflake? { metadata["triggering_interaction_metadata"]?["id"]?.snowflakeValue }

    /// Sets `metadata`.
    public mutating func describe(_ input: InteractionInput, by user: JSON, resolved: JSON, opener: Interaction?) {
        var object = JSONObject()
        object["id"] = JSON(id)
        object["type"] = JSON(kind.rawValue)
        object["user"] = user
        object["authorizing_integration_owners"] = ["0": JSON(guildID ?? Snowflake(0))]
        object["triggering_interaction_metadata"] = opener?.metadata
        if kind == .component { object["interacted_message_id"] = sourceID.map { JSON($0) } }
        if kind == .command {
            object["name"] = .string(input.names.joined(separator: " "))
            object["command_type"] = input.data["type"]
        }
        if let target = input.data["target_id"]?.stringValue {
            object["target_user"] = resolved["users"]?[target]
            object["target_message_id"] = resolved["messages"]?[target]?["id"]
        }
        metadata = .object(object)
    }

    /// The type and the extra members of its next message. Only the first answer to a command shows who used it.
    public var marks: (kind: MessageKind, members: JSON) {
        guard kind == .command, state != .answered else {
            let original = JSON(members: ["original_response_message_id": originalID.map { JSON($0) }])
            return (.plain, ["interaction_metadata": metadata.overlaid(with: original)])
        }
        return (
            metadata["command_type"]?.intValue == CommandKind.slash.rawValue ? .slashCommand : .contextCommand,
            ["interaction_metadata": metadata, "interaction": metadata.keeping(["id", "type", "name", "user"])]
        )
    }
}
