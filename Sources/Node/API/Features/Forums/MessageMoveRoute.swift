import FluxCommands
import FluxCore
import FluxStore

/// Moving a message into a forum. The edge copies its files, and its channel does the rest.
struct MessageMoveRoute: Sendable {
    let services: Services
    let database: Database

    var route: Route {
        Route(
            .post, "/channels/{channel}/messages/{message}/move", "Move a message into a forum", access: .user,
            limit: .guildChange, body: ["parent_id": .id, "name": .string(1, 100), "applied_tags?": .appliedTags],
            responses: [201: .channel], needs: [.manageMessages, .readMessageHistory],
            errors: [10008, 40067, 50024, 160_004, 200_001, 910_180, 910_181, 910_183, 910_184],
            notes: "In the forum, it needs MANAGE_THREADS and SEND_MESSAGES. It returns the post."
        ) { try await move($0) }.needing(.seven)
    }

    private func move(_ request: APIRequest) async throws -> APIResponse {
        let (channel, id, body) = (try request.id("channel"), try request.id("message"), try await request.json())
        let message = try MessageReply(await services.channelReply(.message(id), on: channel, request))
        let files = message.json.elements("attachments").compactMap(Self.file)
        if !files.isEmpty { try await check(files, in: channel, movingTo: body["parent_id"], request) }
        let postID = try await services.owners.mintPostID(in: channel)
        var copies: [Attachment] = []
        do {
            for file in files {
                copies.append(
                    try await services.attachments.copy(file, from: channel, to: postID, through: services.spool))
            }
            let operation = ChannelOperation.move(id, to: postID, files: files.map(\.id), copies: copies.map(\.id))
            return try await services.perform(operation, on: channel, request, body: body)
        } catch let error as APIError where error.status < 500 {
            // After any other outcome the post may stand and need its files; where it does not, they go a day later.
            await services.attachments.discard(copies, in: postID)
            throw error
        }
    }

    /// Refuses a caller without the permissions before a file is read. A copy would also take a file out of quarantine.
    private func check(_ files: [Attachment], in channel: ChannelID, movingTo forum: JSON?, _ request: APIRequest)
        async throws
    {
        let change: JSON = ["message": ["channel_id": JSON(channel), "parent_id": forum ?? .null]]
        _ = try await services.performInGuild(of: channel, request, body: change, .permissions(.preview))
        guard try await Quarantine(database).all().isDisjoint(with: files.map(\.id)) else {
            throw APIError.cannotBeMoved
        }
    }

    /// As much of an attachment object as it takes to copy the file.
    private static func file(_ json: JSON) -> Attachment? {
        guard let id = json["id"]?.snowflakeValue, let name = json["filename"]?.stringValue else { return nil }
        return Attachment(id: id, filename: name, size: 0, contentType: json["content_type"]?.stringValue)
    }
}
