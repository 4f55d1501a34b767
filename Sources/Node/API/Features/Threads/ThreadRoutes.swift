import FluxCommands
import FluxCore
import HTTPTypes

/// Starting and listing threads, and their members. A thread's other routes are those of a channel.
struct ThreadRoutes {
    let services: Services

    func register(in routes: RouteTable) {
        let path = "/channels/{channel}"
        routes.add(.post, path + "/threads", access: .user, limit: .guildChange) { call in
            try await perform(.start, call, body: call.json())
        }
        routes.add(.post, path + "/messages/{message}/threads", access: .user, limit: .guildChange) { call in
            let (id, body) = (try call.id("message"), try await call.json())
            let message = try JSON.parse(await services.channelReply(.message(id), on: call.id("channel"), call).body)
            // The flag outlives the thread, because the id of a deleted channel cannot be used again.
            guard (message["flags"]?.intValue ?? 0) & ThreadDetails.starterFlag == 0 else {
                throw APIError.threadExists
            }
            return try await perform(.start, target: id, call, body: body)
        }
        routes.add(.get, "/guilds/{guild}/threads/active", access: .user) { call in
            try await services.perform(.thread(.listActive, call.id("guild")), on: call.id("guild"), call)
        }
        let archives: [(String, ThreadOperation)] = [
            ("/threads/archived/public", .listPublic), ("/threads/archived/private", .listPrivate),
            ("/users/@me/threads/archived/private", .listJoined),
        ]
        for (list, operation) in archives {
            routes.add(.get, path + list, access: .user) { call in
                try await perform(operation, call, body: options(call))
            }
        }
        routes.add(.get, path + "/thread-members", access: .user) { call in
            try await perform(.listMembers, target: call.query.snowflake("after"), call, body: options(call))
        }
        routes.add(.get, path + "/thread-members/{user}", access: .user) { call in
            try await perform(.member, target: call.userID(), call, body: options(call))
        }
        // nextcord joins with POST.
        let changes: [(HTTPRequest.Method, ThreadOperation)] = [
            (.put, .addMember), (.post, .addMember), (.delete, .removeMember),
        ]
        for (method, operation) in changes {
            routes.add(method, path + "/thread-members/{user}", access: .user, limit: .guildChange) { call in
                try await perform(operation, target: call.userID(), call)
            }
        }
    }

    private func perform(_ operation: ThreadOperation, target: Snowflake? = nil, _ call: APIRequest, body: JSON = .null)
        async throws -> APIResponse
    {
        let channel = try call.id("channel")
        return try await services.performInGuild(
            of: channel, call, body: body, .thread(operation, channel, target: target))
    }

    private func options(_ call: APIRequest) throws -> JSON {
        var options = JSONObject()
        options["with_member"] = .bool(try call.query.flag("with_member") ?? false)
        for key in ["before", "limit"] {
            // The plus sign of a time zone arrives as a blank where a client does not encode it.
            if let text = call.query[key] { options[key] = .string(text.replacing(" ", with: "+")) }
        }
        return .object(options)
    }
}
