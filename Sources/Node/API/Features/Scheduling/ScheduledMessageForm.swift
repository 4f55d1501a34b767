import FluxCore
import FluxStore

extension ScheduledMessage {
    /// The most bytes of a stored body.
    private static let bodyLimit = 128 << 10
    /// The members of a message create that an edit can change.
    private static let editableKeys = [
        "content", "tts", "embeds", "components", "allowed_mentions", "message_reference", "sticker_ids", "poll",
        "flags",
    ]

    /// Reads a request that schedules a message. What the message refers to is checked when it is sent.
    init(
        id: Snowflake, authorID: UserID, channelID: ChannelID, request: JSON, files: [Attachment], contentLimit: Int,
        at now: Timestamp
    ) throws(APIError) {
        var reader = BodyReader(request)
        _ = reader.require("scheduled_timestamp", reader.timestamp("scheduled_timestamp"))
        try reader.finish()
        // A voice message's length and waveform stand there.
        var body = JSONObject()
        if !files.isEmpty { body["attachments"] = request["attachments"] }
        self.init(
            id: id, authorID: authorID, channelID: channelID, sendAt: now, body: .object(body), attachments: files)
        try edit(request, contentLimit: contentLimit, at: now)
    }

    /// Applies the members that a request has; null removes one. A new time makes a failed message wait again.
    mutating func edit(_ request: JSON, contentLimit: Int, at now: Timestamp) throws(APIError) {
        var reader = BodyReader(request)
        let time = reader.dueTime("scheduled_timestamp", after: now).value
        try reader.finish()
        var members = body.objectValue ?? JSONObject()
        for key in Self.editableKeys {
            if let value = request[key] { members[key] = value.isNull ? Optional<JSON>.none : value }
        }
        let edited = JSON.object(members)
        let draft = try MessageDraft(json: edited, contentLimit: contentLimit)
        guard edited.encoded().count <= Self.bodyLimit else { throw .tooLarge(limit: Self.bodyLimit) }
        let hasParts =
            !attachments.isEmpty || !draft.stickerIDs.isEmpty || draft.poll != nil || draft.embeds != .array([])
            || draft.components != .array([]) || draft.reference?.kind == .forward
        guard hasParts || !draft.content.allSatisfy(\.isWhitespace) else { throw .emptyMessage }
        body = edited
        if let time { (sendAt, failure) = (time, nil) }
    }
}

extension APIError {
    static let unknownScheduledMessage = APIError(status: 404, code: 640_100, message: "Unknown Scheduled Message")
    static let scheduledMessageBusy = APIError(
        status: 409, code: 640_101, message: "The scheduled message is being sent or changed.")
    static let tooManyScheduledMessages = APIError(
        status: 400, code: 640_003,
        message: "Maximum number of scheduled messages reached (\(ScheduledMessage.limit))")
    static let publishedSinceScheduling = APIError(
        status: 400, code: 640_103, message: "The channel became public on the web after this was scheduled.")
    /// Only a scheduled message fails with it. A request gets 429.
    static let slowmode = APIError(status: 400, code: 20016, message: "Slowmode does not allow another message yet.")
}
