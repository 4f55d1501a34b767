import FluxCommands
import FluxCore

/// A user's conversations outside of guilds (protocol 5.2).
struct DirectMessageRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/users/@me/channels", "List direct conversations", access: .person,
            query: ["after?": .id, "limit?": .range(1, 1000)], response: .list(.channel),
            notes: """
                It lists the 1,000 most recently active, by ascending id. Any other gets CHANNEL_CREATE with its next
                message. Flux's own `limit` and `after` page through all.
                """
        ) { request in
            let after = try request.query.snowflake("after")
            let limit = try request.query.integer("limit", in: 1...1000)
            let page: JSON = ["after": JSON(after ?? Snowflake(0)), "limit": JSON(limit ?? 1000)]
            return try await services.perform(
                .listDirectMessages, request, body: after == nil && limit == nil ? .null : page)
        }
        Route(
            .post, "/users/@me/channels", "Open a direct conversation", access: .user,
            body: .either(["recipient_id": .id], ["recipients": .list(.id, 1, 9)]), response: .channel,
            errors: [50007, 50033],
            notes: "Two people always get the same DM. Two or more `recipients`, who must be friends, make a group."
        ) { request in
            try await services.perform(.openDirectMessage, request, body: request.json())
        }
        Route(
            .put, "/channels/{channel}/recipients/{user}", "Add a recipient, or accept a message request",
            access: .person, limit: .guildChange,
            body: ["consent_status?": .choice(2), "show_history?": .bool], errors: [30004, 50033],
            notes: "Any recipient of a group may add a friend. In a DM, the user `@me` accepts the request."
        ) { request in
            if try await isOwnSideOfPair(request) {
                return try await services.perform(
                    .acceptMessageRequest(request.id("channel")), request, body: request.json())
            }
            var reader = BodyReader(try await request.json())
            let (showsHistory, canHide) = (reader.bool("show_history").value, services.version.allows(.seven))
            // A node of the last release would show the past all the same.
            if showsHistory == false, !canHide {
                reader.refuse(
                    "show_history", code: "NOT_UPGRADED", message: "The server's upgrade is not finished yet.")
            }
            try reader.finish()
            let body: JSON = ["hides_past": .bool(showsHistory != true && canHide)]
            _ = try await services.channelReply(
                .changeGroup(.add(request.userID())), on: request.id("channel"), request, body: body)
            return .noContent
        }
        Route(
            .delete, "/channels/{channel}/recipients/{user}", "Remove a recipient, or ignore a message request",
            access: .person, limit: .guildChange,
            notes: """
                A group's owner removes others, and anybody may remove themselves. In a DM, the user `@me` closes the
                request, until its next message.
                """
        ) { request in
            if try await isOwnSideOfPair(request) {
                _ = try await services.userReply(.closeDirectMessage(request.id("channel")), request)
                return .noContent
            }
            _ = try await services.channelReply(
                .changeGroup(.remove(request.userID())), on: request.id("channel"), request)
            return .noContent
        }
    }

    /// Whether the path names the caller in a DM of two.
    private func isOwnSideOfPair(_ request: APIRequest) async throws -> Bool {
        guard try request.userID() == request.caller.userID else { return false }
        return try await ChannelReply(services.channelReply(.get, on: request.id("channel"), request)).kind
            == .directMessage
    }
}

extension Services {
    /// `PATCH /channels/{channel}` outside of guilds.
    func editGroup(_ channel: ChannelID, _ request: APIRequest) async throws -> APIResponse {
        let (given, caller) = (try await request.json(pictures: ["icon"]), try request.caller)
        if let owner = given["owner"]?.snowflakeValue, owner != caller.userID {
            try caller.tokenLimits.require(.moderate)
        }
        let body = try await images.replaceImages(in: given, keys: ["icon"])
        return try await perform(.changeGroup(.edit), on: channel, request, body: body)
    }
}
