import FluxCommands
import FluxCore
import HTTPTypes

/// Starting and listing threads, and their members. A thread's other routes are those of a channel.
struct ThreadFeature {
    let services: Services

    func register(in routes: RouteTable) {
        let path = "/channels/{channel}"
        routes.add(.post, path + "/threads", access: .user, limit: .guildChange) { request in
            try await perform(.start, request, body: request.json())
        }
        routes.add(.post, path + "/messages/{message}/threads", access: .user, limit: .guildChange) { request in
            let (id, body) = (try request.id("message"), try await request.json())
            let message = try MessageReply(
                await services.channelReply(.message(id), on: request.id("channel"), request))
            // The flag outlives the thread, because the id of a deleted channel cannot be used again.
            guard message.flags & ThreadDetails.starterFlag == 0 else { throw APIError.threadExists }
            return try await perform(.start, target: id, request, body: body)
        }
        routes.add(.get, "/guilds/{guild}/threads/active", access: .user) { request in
            try await services.perform(.thread(.listActive, request.id("guild")), on: request.id("guild"), request)
        }
        let archives: [(String, ThreadOperation)] = [
            ("/threads/archived/public", .listPublic), ("/threads/archived/private", .listPrivate),
            ("/users/@me/threads/archived/private", .listJoined),
        ]
        for (list, operation) in archives {
            routes.add(.get, path + list, access: .user) { request in
                try await perform(operation, request, body: options(request))
            }
        }
        routes.add(.get, path + "/thread-members", access: .user) { request in
            try await perform(.listMembers, target: request.query.snowflake("after"), request, body: options(request))
        }
        routes.add(.get, path + "/thread-members/{user}", access: .user) { request in
            try await perform(.member, target: request.userID(), request, body: options(request))
        }
        // nextcord joins with POST.
        let changes: [(HTTPRequest.Method, ThreadOperation)] = [
            (.put, .addMember), (.post, .addMember), (.delete, .removeMember),
        ]
        for (method, operation) in changes {
            routes.add(method, path + "/thread-members/{user}", access: .user, limit: .guildChange) { request in
                try await perform(operation, target: request.userID(), request)
            }
        }
    }

    private func perform(
        _ operation: ThreadOperation, target: Snowflake? = nil, _ request: APIRequest, body: JSON = .null
    )
        async throws -> APIResponse
    {
        let channel = try request.id("channel")
        return try await services.performInGuild(
            of: channel, request, body: body, .thread(operation, channel, target: target))
    }

    private func options(_ request: APIRequest) throws -> JSON {
        var options = JSONObject()
        options["with_member"] = .bool(try request.query.flag("with_member") ?? false)
        for key in ["before", "limit"] {
            // The plus sign of a time zone arrives as a blank where a client does not encode it.
            if let text = request.query[key] { options[key] = .string(text.replacing(" ", with: "+")) }
        }
        return .object(options)
    }
}
