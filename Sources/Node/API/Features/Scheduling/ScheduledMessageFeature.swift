import FluxCommands
import FluxCore
import FluxStore

/// Messages that are sent at a later time (docs/api/scheduling.md).
public struct ScheduledMessageFeature: Feature {
    public let tag = "Messages"
    private let services: Services
    private let database: Database
    private let messages: ScheduledMessages
    private let sender: ScheduledMessageSender

    public init(services: Services, database: Database) {
        (self.services, self.database) = (services.keepingPrivateFiles, database)
        messages = ScheduledMessages(database)
        sender = ScheduledMessageSender(services: services, messages: messages)
    }

    public var jobs: [Job] {
        [Job("scheduled_messages.send", due: .scheduledMessages, in: database) { try await sender.sendDue($0.keys[1]) }]
    }

    public var routes: [Route] {
        Route(
            .get, "/users/@me/scheduled-messages", "List scheduled messages", access: .person,
            response: .list(.scheduledMessage), notes: "The earliest comes first."
        ) { request in
            let all = try await messages.list(of: request.caller.userID)
            return .writing { $0.list(of: all) { $0.write(to: &$1, mediaBase: services.mediaBase) } }
        }
        Route(
            .post, "/users/@me/scheduled-messages", "Schedule a message", access: .person,
            body: .all(
                .newMessage, ["channel_id": .id, "scheduled_timestamp": .time, "message_reference?": .messageReference]),
            takesFiles: true, response: .scheduledMessage, needs: .sendMessages, errors: [50006, 50024, 640_003],
            notes: """
                Files need ATTACH_FILES. A repeated `nonce` returns the first message while that is still scheduled.
                """
        ) { try await create($0) }
        Route(
            .patch, "/users/@me/scheduled-messages/{scheduled}", "Edit a scheduled message", access: .person,
            body: .all(
                .newMessage, ["scheduled_timestamp?": .time, "message_reference?": .nullable(.messageReference)]),
            response: .scheduledMessage, errors: [50006, 640_100, 640_101],
            notes: "It changes any field but the channel and the files. Null removes a field."
        ) { try await edit($0) }
        Route(
            .delete, "/users/@me/scheduled-messages/{scheduled}", "Cancel a scheduled message", access: .person,
            errors: [640_100, 640_101]
        ) {
            request in
            guard let removed = try await messages.remove(request.id("scheduled"), of: request.caller.userID) else {
                throw try await conflict(request)
            }
            await sender.announce(removed)
            return .noContent
        }
        Route(
            .post, "/users/@me/scheduled-messages/{scheduled}/send", "Send a scheduled message now", access: .person,
            errors: [640_100, 640_101], notes: "A refused message stays as it was."
        ) { request in
            try await sender.sendNow(request.id("scheduled"), of: request.caller.userID)
            return .noContent
        }
    }

    private func create(_ request: APIRequest) async throws -> APIResponse {
        try await services.withMessageBody(
            of: request, channel: { try await channel(in: $0, request, needing: .sendMessages) },
            { body, files in
                let channelID = try await channel(
                    in: body, request, needing: files.isEmpty ? .sendMessages : [.sendMessages, .attachFiles])
                let message = try ScheduledMessage(
                    id: services.owners.mintID(), authorID: request.caller.userID, channelID: channelID, request: body,
                    files: files, contentLimit: services.messageLength(), at: .now())
                let nonce = try MessageDraft(json: ["nonce": body["nonce"] ?? .null]).nonceText
                guard let stored = try await messages.add(message, nonce: nonce, by: request.caller.loginID) else {
                    throw APIError.tooManyScheduledMessages
                }
                if stored.id == message.id {
                    await sender.announce(message)
                } else {
                    await services.attachments.discard(files, in: channelID)
                }
                return response(stored)
            })
    }

    /// The channel that a body names. Who cannot write there now is refused at once, and stores no files.
    private func channel(in body: JSON, _ request: APIRequest, needing needed: Permissions) async throws -> ChannelID {
        var reader = BodyReader(body)
        let named = reader.require("channel_id", reader.snowflake("channel_id"))
        try reader.finish()
        guard let id = named else { throw APIError.unknownChannel }
        let channel = try ChannelReply(await services.channelReply(.get, on: id, request))
        guard channel.kind?.holdsMessages == true else { throw APIError.wrongChannelKind }
        if let guild = try await services.owners.guild(of: id) {
            try await services.access(of: request.caller.userID, in: guild, channels: .one(id)).require(needed, in: id)
        }
        return id
    }

    private func edit(_ request: APIRequest) async throws -> APIResponse {
        let body = try await request.json()
        guard let former = try await messages.find(request.id("scheduled"), of: request.caller.userID) else {
            throw APIError.unknownScheduledMessage
        }
        var message = former
        try message.edit(body, contentLimit: services.messageLength(), at: .now())
        guard try await messages.update(message, by: request.caller.loginID) else { throw try await conflict(request) }
        await sender.announce(former, stillFails: message.failure != nil)
        return response(message)
    }

    /// Why a change found no row to change.
    private func conflict(_ request: APIRequest) async throws -> APIError {
        let message = try await messages.find(request.id("scheduled"), of: request.caller.userID)
        return message == nil ? .unknownScheduledMessage : .scheduledMessageBusy
    }

    private func response(_ message: ScheduledMessage) -> APIResponse {
        .writing { message.write(to: &$0, mediaBase: services.mediaBase) }
    }
}

extension Schema {
    fileprivate static let scheduledMessage = named(
        "ScheduledMessage",
        [
            "scheduled_message_id": .id, "user_id": .id, "send_at_timestamp": .time, "state": .choice(0, 1),
            "error": .nullable(.error), "scheduled_message": .object, "attachments": .list(.attachment),
        ])
}
