import FluxCommands
import FluxCore
import FluxStore

/// Making, listing and answering the posts of forums. Their other routes are those of threads.
public struct ForumRoutes: Sendable {
    private let services: Services
    private let database: Database
    private let search: Database

    /// - Parameter search: the connections for whatever looks for words.
    public init(services: Services, database: Database, search: Database) {
        (self.services, self.database, self.search) = (services, database, search)
    }

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/channels/{channel}/threads/search", "List and search posts", access: .user, query: .postQuery,
            response: .postList, needs: .readMessageHistory, errors: [50024],
            notes: "It serves only forums. With `name`, it counts against `rate_limits.search`."
        ) { request in
            var query = try await readableForum(request)
            try query.read(request.query, of: request.caller.userID)
            guard !query.words.isEmpty else { return try await respond(PostSearch(database).find(query), request) }
            if case .refused(let refusal) = await request.limits.admit(
                bucket: .search, credential: request.credential, address: request.context.clientAddress,
                major: query.forum.rawValue, at: Double(Timestamp.now().milliseconds) / 1_000)
            {
                return refusal
            }
            let coverage = try await catchUp(query)
            return try await respond(PostSearch(search).find(query), request, coverage)
        }
        Route(
            .get, "/channels/{channel}/threads/similar", "List posts with a similar title", access: .user,
            limit: .search, query: ["name": .string(0, 100)], response: .postList, needs: .readMessageHistory,
            errors: [50024],
            notes: """
                It returns up to 5 posts whose titles have two, or half, of the first 8 keywords of `name`. Rare words
                weigh most.
                """
        ) { request in
            let (query, title) = (try await readableForum(request), try request.query.postTitle())
            let coverage = try await catchUp(query)
            return try await respond(PostSearch(search).similar(to: title, in: query.forum), request, coverage)
        }
        Route(
            .get, "/channels/{channel}/threads/counts", "Count posts by state", access: .user, query: .postTags,
            response: .postCounts, needs: .readMessageHistory, errors: [50024],
            notes: "It serves only forums. Each count stops at 1,000."
        ) { request in
            var query = try await readableForum(request)
            try query.readTags(request.query)
            let counts = try await PostSearch(database).counts(query)
            // The caller may have lost the forum meanwhile (I7).
            _ = try await readableForum(request)
            var object = JSONObject()
            for state in PostState.allCases { object[state.name] = JSON(counts[state] ?? 0) }
            return .json(JSON.object(object))
        }.needing(.seven)
        Route(
            .put, "/channels/{channel}/answer", "Mark a post's answer", access: .user, limit: .guildChange,
            body: ["message_id": .id], response: .channel, errors: [10008, 160_005],
            notes: """
                It is for the post's author, and for holders of MANAGE_THREADS. Deleting that reply removes the mark.
                """
        ) { try await markAnswer($0) }
        Route(
            .delete, "/channels/{channel}/answer", "Unmark a post's answer", access: .user, limit: .guildChange,
            response: .channel, errors: [160_005],
            notes: "It is for the post's author, and for holders of MANAGE_THREADS."
        ) { try await perform(.setAnswer, nil, $0) }
        MessageMoveRoute(services: services, database: database).route
    }

    func isForum(_ request: APIRequest) async throws -> Bool {
        try await Channels(database).place(of: request.id("channel"))?.kind.isForum == true
    }

    /// Who cannot even see the forum is refused before a file is read.
    func createPost(_ request: APIRequest) async throws -> APIResponse {
        let forum = try request.id("channel")
        _ = try await services.channelReply(.get, on: forum, request)
        func message(in body: JSON) -> JSON? { body["message"] }
        func newID() async throws -> ChannelID { try await services.owners.mintPostID(in: forum) }
        return try await services.withMessageBody(of: request, in: newID, message: message) { body, files, id in
            try await services.perform(.createPost(id, attachments: files), on: forum, request, body: body)
        }
    }

    func listArchived(_ request: APIRequest, options: JSON) async throws -> APIResponse {
        var (query, reader) = (try await readableForum(request), BodyReader(options))
        query.order = .archiving
        query.limit = reader.integer("limit", in: 1...100).value ?? 50
        query.archivedBefore = reader.timestamp("before").value
        try reader.finish()
        return try await respond(PostSearch(database).find(query), request)
    }

    /// A query for all posts of the request's forum.
    private func readableForum(_ request: APIRequest) async throws -> PostQuery {
        let forum = try request.id("channel")
        guard let guild = try await services.owners.guild(of: forum) else { throw APIError.notInDirectMessage }
        let access = try await services.access(of: request.caller.userID, in: guild, channels: .one(forum))
        try access.require(.readMessageHistory, in: forum)
        guard try ChannelReply(json: access.channel ?? .null).kind?.isForum == true else {
            throw APIError.wrongChannelKind
        }
        return PostQuery(forum: forum, guild: guild)
    }

    /// Brings the index up to date for the forum's recent posts.
    private func catchUp(_ query: PostQuery) async throws -> SearchIndex.Coverage {
        var scope = ReadableChannels(try await PostSearch(search).loadedPosts(in: query.forum, of: query.guild))
        scope.parents = [query.forum]
        return try await SearchIndex(search).catchUp(scope)
    }

    /// Asks the forum, which knows whether the caller may still read it (I7).
    private func respond(_ hits: PostSearch.Hits, _ request: APIRequest, _ coverage: SearchIndex.Coverage = .complete)
        async throws -> APIResponse
    {
        let reply = try await services.channelReply(.posts(hits.page), on: request.id("channel"), request)
        return .json(
            try JSON.parse(reply.body).overlaid(with: [
                "has_more": .bool(hits.hasMore), "total_results": JSON(hits.total),
                "doing_deep_historical_index": .bool(coverage != .complete),
            ]))
    }

    private func markAnswer(_ request: APIRequest) async throws -> APIResponse {
        var reader = BodyReader(try await request.json())
        let (post, wanted) = (try request.id("channel"), reader.require("message_id", reader.snowflake("message_id")))
        try reader.finish()
        guard let id = wanted else { throw APIError.unknownMessage }
        let message = try MessageReply(await services.channelReply(.message(id), on: post, request))
        guard id != post, message.kind?.isSentByPeople == true else {
            throw APIError.form(["message_id"], code: "BASE_TYPE_INVALID", message: "Only a reply can be the answer.")
        }
        let response = try await perform(.setAnswer, id, request)
        do { _ = try await services.channelReply(.message(id), on: post, request) } catch let error as APIError
            where error == .unknownMessage
        {
            // It was deleted just before it became the answer, so its deletion has not removed the mark.
            _ = try await perform(.forgetAnswer, id, request)
            throw error
        }
        return response
    }

    private func perform(_ operation: ThreadOperation, _ message: MessageID?, _ request: APIRequest) async throws
        -> APIResponse
    {
        let post = try request.id("channel")
        return try await services.performInGuild(of: post, request, .thread(operation, post, target: message))
    }
}
