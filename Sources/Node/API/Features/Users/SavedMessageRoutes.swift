import FluxCommands
import FluxCore

/// Bookmarks (protocol 5.2). The account keeps their ids. The messages come from their channels, which know who may read them now.
struct SavedMessageRoutes {
    /// Messages that are asked for at a time.
    private static let concurrency = 16

    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/users/@me/saved-messages", "List bookmarks", access: .person,
            query: ["limit?": .range(1, 100), "before?": .time],
            response: [
                "results": .list([
                    "save_data": ["channel_id": .id, "message_id": .id, "saved_at": .time, "due_at?": .time],
                    "message": .message,
                ]),
                "has_more": .bool,
            ], notes: "The last saved comes first, 25 by default. `before` is a `saved_at`."
        ) { try await list($0) }
        Route(
            .get, "/users/@me/saved-messages/ids", "List the ids of bookmarked messages", access: .person,
            response: .list(.id)
        ) {
            .json(.array(try await saved($0).bookmarks.map { JSON($0.messageID) }))
        }
        Route(
            .put, "/users/@me/saved-messages/{channel}/{message}", "Bookmark a message", access: .person,
            body: ["due_at?": .nullable(.time)], errors: [30074],
            notes: "`due_at` sets or moves a reminder. Null ends that, and keeps the bookmark."
        ) {
            try await save($0)
        }
        Route(.delete, "/users/@me/saved-messages/{channel}/{message}", "Remove a bookmark", access: .person) {
            try await services.perform(.unsaveMessage($0.id("message")), $0)
        }
    }

    private func saved(_ request: APIRequest) async throws -> SavedMessages {
        try SavedMessages(await services.userReply(.savedMessages, request))
    }

    private func list(_ request: APIRequest) async throws -> APIResponse {
        let limit = try request.query.integer("limit", in: 1...100) ?? 25
        let before = try request.query.timestamp("before")
        let saved = try await saved(request)
        let budget = ByteBudget(Services.heldListBytes)
        var rest = saved.bookmarks.drop { bookmark in before.map { bookmark.savedAt >= $0 } ?? false }
        var messages: [Services.ListedMessage] = []
        while messages.count <= limit, !rest.isEmpty {
            let batch = Array(rest.prefix(Self.concurrency))
            rest = rest.dropFirst(batch.count)
            let found = try await boundedMap(batch, concurrency: Self.concurrency) {
                bookmark -> Services.ListedMessage? in
                guard let body = try await services.visibleMessage(bookmark.messageID, in: bookmark.channelID, request),
                    try saved.blocked.isEmpty || !saved.blocked.contains(MessageReply(json: JSON.parse(body)).authorID)
                else { return nil }
                return .init(
                    channel: bookmark.channelID, id: bookmark.messageID, body: budget.take(body.count) ? body : nil,
                    beside: ("save_data", bookmark.json))
            }
            messages += found.compactMap(\.self)
        }
        return services.stream(
            Array(messages.prefix(limit)), opening: #"{"results":["#,
            closing: #"],"has_more":\#(messages.count > limit)}"#, for: Caller(request.credential))
    }

    private func save(_ request: APIRequest) async throws -> APIResponse {
        let (channel, message) = (try request.id("channel"), try request.id("message"))
        let body = try await request.json()
        let operation: UserOperation =
            body["due_at"] == nil ? .saveMessage(channel, message) : .reminder(.set(channel, message))
        _ = try await services.channelReply(.message(message), on: channel, request)
        do {
            return try await services.perform(operation, request, body: body)
        } catch let error as APIError where error.code == SavedMessages.fullCode {
            // The person cannot remove a bookmark that the list leaves out, so such a one must not keep its place from a new one.
            guard let lost = try await oldestUnreadable(request) else { throw error }
            _ = try await services.perform(.unsaveMessage(lost), request)
            return try await services.perform(operation, request, body: body)
        }
    }

    private func oldestUnreadable(_ request: APIRequest) async throws -> MessageID? {
        let lost = try await boundedMap(saved(request).bookmarks, concurrency: Self.concurrency) {
            try await services.visibleMessage($0.messageID, in: $0.channelID, request) == nil ? $0.messageID : nil
        }
        return lost.compactMap(\.self).last
    }
}
