import FluxCommands
import FluxCore

/// Starting and listing threads, and their members. A thread's other routes are those of a channel.
public struct ThreadFeature: Feature {
    public let tag = "Threads"
    public let jobs: [Job]
    let services: Services
    private let forums: ForumRoutes?

    public init(services: Services, forums: ForumRoutes? = nil, jobs: [Job] = []) {
        self.jobs = jobs
        self.services = services
        self.forums = forums
    }

    public var routes: [Route] {
        Route(
            .post, "/channels/{channel}/threads", "Start a thread", access: .user, limit: .guildChange,
            body: .all(.newThread, ["applied_tags?": .appliedTags, "message?": .newMessage]), takesFiles: true,
            responses: [201: .all(.channel, ["message?": .message])], errors: [40067, 160_006, 200_001],
            notes: """
                It needs CREATE_PUBLIC_THREADS or CREATE_PRIVATE_THREADS. A forum's post needs SEND_MESSAGES instead,
                and a `message`.
                """
        ) { request in
            if let forums, try await forums.isForum(request) { return try await forums.createPost(request) }
            return try await perform(.start, request, body: request.json())
        }
        forums?.routes ?? []
        Route(
            .post, "/channels/{channel}/messages/{message}/threads", "Start a thread from a message", access: .user,
            limit: .guildChange, body: .newThread, responses: [201: .channel],
            needs: [.createPublicThreads, .readMessageHistory], errors: [160_004, 160_006, 200_001]
        ) { request in
            let (id, body) = (try request.id("message"), try await request.json())
            let message = try MessageReply(
                await services.channelReply(.message(id), on: request.id("channel"), request))
            // The flag outlives the thread, because the id of a deleted channel cannot be used again.
            guard message.flags & ThreadDetails.starterFlag == 0 else { throw APIError.threadExists }
            return try await perform(.start, target: id, request, body: body)
        }
        Route(.get, "/guilds/{guild}/threads/active", "List active threads", access: .user, response: .threadList) {
            try await services.perform(.thread(.listActive, $0.id("guild")), on: $0.id("guild"), $0)
        }
        Route(
            .get, "/channels/{channel}/threads/active", "List a channel's active threads", access: .user,
            response: .threadList
        ) { try await listActive(in: $0.id("channel"), $0) }
        Route(
            .get, "/channels/{channel}/threads/archived/public", "List archived public threads", access: .user,
            query: ["before?": .time, "limit?": .range(1, 100)], response: .threadList, needs: .readMessageHistory,
            notes: """
                Threads that were archived at the same moment share a page, which may then be shorter or longer than
                `limit`.
                """
        ) { request in
            if let forums, try await forums.isForum(request) {
                return try await forums.listArchived(request, options: options(request))
            }
            return try await perform(.listPublic, request, body: options(request))
        }
        Route(
            .get, "/channels/{channel}/threads/archived/private", "List archived private threads", access: .user,
            query: ["before?": .time, "limit?": .range(1, 100)], response: .threadList,
            needs: [.readMessageHistory, .manageThreads]
        ) { try await perform(.listPrivate, $0, body: options($0)) }
        Route(
            .get, "/channels/{channel}/users/@me/threads/archived/private", "List own archived private threads",
            access: .user, query: ["before?": .id, "limit?": .range(1, 100)], response: .threadList,
            needs: .readMessageHistory
        ) { try await perform(.listJoined, $0, body: options($0)) }
        Route(
            .get, "/channels/{channel}/thread-members", "List thread members", access: .user,
            query: ["with_member?": .bool, "after?": .id, "limit?": .range(1, 100)], response: .list(.threadMember)
        ) { request in
            try await perform(.listMembers, target: request.query.snowflake("after"), request, body: options(request))
        }
        Route(
            .get, "/channels/{channel}/thread-members/{user}", "Get a thread member", access: .user,
            segments: ["user": .idOrMe], query: ["with_member?": .bool], response: .threadMember
        ) { request in
            try await perform(.member, target: request.userID(), request, body: options(request))
        }
        Route(
            .put, "/channels/{channel}/thread-members/{user}", "Add a thread member", access: .user,
            limit: .guildChange, segments: ["user": .idOrMe], query: ["rejoin?": .bool], errors: [30033, 50007, 50083],
            notes: """
                If the thread is not `invitable`, only its starter and holders of MANAGE_THREADS add others. With
                `rejoin=true`, anybody but a present member or one who left a plugin's thread by choice gets 50001.
                """
        ) { request in
            let body: JSON = try request.query.flag("rejoin") == true ? ["rejoin": true] : .null
            return try await perform(.addMember, target: request.userID(), request, body: body)
        }
        // nextcord joins with POST.
        Route(
            .post, "/channels/{channel}/thread-members/{user}", "Add a thread member by POST", access: .user,
            limit: .guildChange, segments: ["user": .idOrMe]
        ) { try await perform(.addMember, target: $0.userID(), $0) }
        Route(
            .delete, "/channels/{channel}/thread-members/{user}", "Remove a thread member", access: .user,
            limit: .guildChange, segments: ["user": .idOrMe], errors: [50083],
            notes: "Somebody else needs MANAGE_THREADS, unless the caller started this private thread."
        ) { try await perform(.removeMember, target: $0.userID(), $0) }
    }

    private func perform(
        _ operation: ThreadOperation, target: Snowflake? = nil, _ request: APIRequest, body: JSON = .null
    ) async throws -> APIResponse {
        let channel = try request.id("channel")
        return try await services.performInGuild(
            of: channel, request, body: body, .thread(operation, channel, target: target))
    }

    /// Discord has this route in version 9 only.
    private func listActive(in channel: ChannelID, _ request: APIRequest) async throws -> APIResponse {
        _ = try await services.channelReply(.get, on: channel, request)
        guard let guild = try await services.owners.guild(of: channel) else { throw APIError.notInDirectMessage }
        let all = try JSON.parse(await services.guildReply(.thread(.listActive, guild), on: guild, request).body)
        let threads = all.elements("threads").filter { $0["parent_id"] == JSON(channel) }
        let ids = Set(threads.map { $0["id"]?.snowflakeValue })
        let members = all.elements("members").filter { ids.contains($0["id"]?.snowflakeValue) }
        return .json(["threads": .array(threads), "members": .array(members), "has_more": false])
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
