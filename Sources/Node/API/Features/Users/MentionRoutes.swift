import FluxCommands
import FluxCore
import FluxStore

/// Where one was mentioned (protocol 5.2).
struct MentionRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/users/@me/mentions", "List recent mentions", access: .person,
            query: [
                "limit?": .range(1, 100), "before?": .id, "guild_id?": .id, "everyone?": .bool, "roles?": .bool,
                "keywords?": .bool,
            ],
            response: .list(.message),
            notes: """
                It lists those in guilds of the last 30 days, the newest first, 25 by default. `everyone=false`,
                `roles=false` and `keywords=false` leave out those kinds.
                """
        ) { try await list($0) }
        Route(
            .delete, "/users/@me/mentions/{message}", "Dismiss a recent mention", access: .person,
            notes: "Up to 2,000 dismissals are remembered."
        ) {
            try await services.perform(.dismissMention($0.id("message")), $0)
        }
    }

    /// The messages themselves come from their channels, which know who may read them and how they stand now.
    private func list(_ request: APIRequest) async throws -> APIResponse {
        let limit = try request.query.integer("limit", in: 1...100) ?? 25
        var filter = Mentions.Filter()
        filter.guildID = try request.query.snowflake("guild_id")
        filter.before = try request.query.snowflake("before")
        filter.includesEveryone = try request.query.flag("everyone") ?? true
        filter.includesRoles = try request.query.flag("roles") ?? true
        filter.includesKeywords = try request.query.flag("keywords") ?? true
        let caller = try request.caller.userID
        let budget = ByteBudget(Services.heldListBytes)
        var messages: [Services.ListedMessage] = []
        // A round that does not fill the page rules out the hidden channels of a guild, or passes messages that were just deleted.
        while true {
            let places = try await services.directory.mentions(of: caller, filter, limit: limit)
            let found = try await boundedMap(places, concurrency: 16) { place -> Services.ListedMessage? in
                try await services.visibleMessage(place.messageID, in: place.channelID, request).map { body in
                    .init(channel: place.channelID, id: place.messageID, body: budget.take(body.count) ? body : nil)
                }
            }
            messages += found.compactMap(\.self)
            guard places.count == limit, messages.count < limit else { break }
            filter.before = places.last?.messageID
            for channel in Set(zip(places, found).filter { $1 == nil }.map(\.0.channelID)) {
                try await checkGuild(of: channel, for: caller, in: &filter)
            }
        }
        guard !budget.isSpent else {
            return services.stream(Array(messages.prefix(limit)), for: Caller(request.credential))
        }
        return APIResponse.writing { $0.list(of: messages.prefix(limit).compactMap(\.body)) { $1.raw($0) } }
    }

    /// Restricts the filter to what the caller may read in a channel's guild. Most lists need this for no guild.
    private func checkGuild(of channel: ChannelID, for caller: UserID, in filter: inout Mentions.Filter) async throws {
        do {
            guard let guild = try await services.owners.guild(of: channel), filter.checkedGuilds.insert(guild).inserted
            else { return }
            filter.readable.add(try await services.access(of: caller, in: guild, channels: .all).channels, of: caller)
        } catch let error as APIError where error.status == 403 || error.status == 404 {
            // The channel or the membership has just ended.
        }
    }
}
