import FluxCommands
import FluxCore
import FluxOutgoing
import FluxSecurity
import FluxStore

/// Making, listing, changing and deleting webhooks (protocol 5.9).
public struct WebhookFeature: Feature {
    public let tag = "Webhooks"
    private let services: Services
    private let webhooks: Webhooks
    private let origin: String
    private let messages: WebhookMessageRoutes

    /// 68 characters, as libraries expect when they parse a webhook's address.
    static func drawToken() -> String { SecureRandom.text(byteCount: 51) }

    public init(services: Services, database: Database, outgoing: OutgoingHTTP, publicOrigin: String) {
        self.services = services
        webhooks = Webhooks(database)
        origin = publicOrigin
        messages = WebhookMessageRoutes(services: services, database: database, outgoing: outgoing)
    }

    public var routes: [Route] {
        Route(
            .post, "/channels/{channel}/webhooks", "Create a webhook", access: .user, limit: .guildChange,
            body: ["name": .string(1, 80), "avatar?": .imageData], response: .webhook, needs: .manageWebhooks,
            errors: [30007, 30058]
        ) { try await create($0) }
        Route(
            .get, "/channels/{channel}/webhooks", "List a channel's webhooks", access: .user, response: .list(.webhook),
            needs: .manageWebhooks
        ) { request in
            let channel = try request.id("channel")
            guard let guild = try await services.owners.guild(of: channel) else {
                _ = try await services.channelReply(.get, on: channel, request)
                return try await respond([])
            }
            try await requireManager(of: channel, in: guild, request)
            return try await respond(webhooks.list(in: guild).filter { $0.channelID == channel })
        }
        Route(
            .get, "/guilds/{guild}/webhooks", "List a guild's webhooks", access: .user, response: .list(.webhook),
            needs: .manageWebhooks, notes: "It lists only those of the channels where the caller has that permission."
        ) { request in
            let guild = try request.id("guild")
            let access = try await services.access(of: request.caller.userID, in: guild, channels: .all)
            try access.require(.manageWebhooks)
            // A token would let the caller write where they may not.
            return try await respond(
                webhooks.list(in: guild).filter {
                    access.channels[$0.channelID]?.contains(.manageWebhooks) == true
                })
        }
        Route(
            .get, "/webhooks/{webhook}", "Get a webhook", access: .user, response: .webhook,
            notes: "It needs MANAGE_WEBHOOKS in its channel, unless it is the calling bot's."
        ) {
            try await respond(find($0, toRead: true), to: $0)
        }
        Route(
            .patch, "/webhooks/{webhook}", "Change a webhook", access: .user, limit: .guildChange,
            body: ["name?": .string(1, 80), "avatar?": .imageData, "channel_id?": .id], response: .webhook,
            needs: .manageWebhooks, errors: [30007]
        ) { try await update($0) }
        Route(
            .delete, "/webhooks/{webhook}", "Delete a webhook", access: .user, limit: .guildChange,
            needs: .manageWebhooks
        ) {
            try await delete($0)
        }
        Route(
            .get, "/webhooks/{webhook}/{token}", "Get a webhook by token", access: .anyone, response: .webhook,
            errors: [50027, 910_190]
        ) {
            try await respond(find($0, toRead: true), to: $0)
        }
        Route(
            .patch, "/webhooks/{webhook}/{token}", "Change a webhook by token", access: .anyone, limit: .guildChange,
            body: ["name?": .string(1, 80), "avatar?": .imageData], response: .webhook, errors: [50027, 910_190],
            notes: "It makes no audit entry."
        ) { try await update($0) }
        Route(
            .delete, "/webhooks/{webhook}/{token}", "Delete a webhook by token", access: .anyone, limit: .guildChange,
            errors: [50027, 910_190], notes: "It makes no audit entry."
        ) { try await delete($0) }
        Route(
            .post, "/guilds/{guild}/webhooks/{webhook}/token", "Give a webhook a new token", access: .user,
            limit: .guildChange, response: ["url": .link], needs: .manageWebhooks
        ) { request in
            let (id, token) = (try request.id("webhook"), Self.drawToken())
            _ = try await services.guildReply(
                .integration(.resetWebhookToken(id, token: token)), on: request.id("guild"), request)
            return .secret(["url": .string(Webhook.url(of: id, token: token, origin: origin))])
        }.needing(.seven)
        messages.routes
    }

    private func create(_ request: APIRequest) async throws -> APIResponse {
        let channel = try request.id("channel")
        guard let guild = try await services.owners.guild(of: channel) else { throw APIError.notInDirectMessage }
        try await requireManager(of: channel, in: guild, request)
        return try await perform(.createWebhook(channel, token: Self.drawToken(), origin: origin), on: guild, request)
    }

    private func update(_ request: APIRequest) async throws -> APIResponse {
        let webhook = try await find(request)
        let response = try await perform(.updateWebhook(webhook.id, origin: origin), on: webhook.guildID, request)
        // A guild knows nothing of the channel that a follower follows.
        guard webhook.sourceChannelID != nil, let changed = try await webhooks.find(webhook.id) else { return response }
        return try await respond(changed, to: request)
    }

    private func delete(_ request: APIRequest) async throws -> APIResponse {
        let webhook = try await find(request)
        return try await services.perform(.integration(.deleteWebhook(webhook.id)), on: webhook.guildID, request)
    }

    /// The guild checks the permission when it makes the change. The route's own check only spares reading a stranger's picture.
    private func perform(_ operation: IntegrationOperation, on guild: GuildID, _ request: APIRequest) async throws
        -> APIResponse
    {
        let body = try await services.body(of: request, pictures: ["avatar"])
        return try await services.perform(.integration(operation), on: guild, request, body: body)
    }

    // MARK: Access

    /// The webhook of the path, for the holder of its token or a manager of its channel. A bot may also read its own.
    private func find(_ request: APIRequest, toRead: Bool = false) async throws -> Webhook {
        guard let caller = request.credential else { return try await webhooks.authenticate(request) }
        guard let webhook = try await webhooks.find(request.id("webhook")) else { throw APIError.unknownWebhook }
        if toRead, webhook.grantedTo == nil, webhook.applicationID == caller.userID { return webhook }
        try await requireManager(of: webhook.channelID, in: webhook.guildID, request)
        return webhook
    }

    private func requireManager(of channel: ChannelID, in guild: GuildID, _ request: APIRequest) async throws {
        try await services.access(of: request.caller.userID, in: guild, channels: .one(channel))
            .require(.manageWebhooks, in: channel)
    }

    // MARK: Responses

    private func respond(_ webhook: Webhook, to request: APIRequest) async throws -> APIResponse {
        let source = try await sources(of: [webhook])[0]
        return .writing {
            webhook.write(to: &$0, origin: origin, withCreator: request.credential != nil, source: source)
        }
    }

    private func respond(_ list: [Webhook]) async throws -> APIResponse {
        let sources = try await sources(of: list)
        return .writing { writer in
            writer.beginArray()
            for (webhook, source) in zip(list, sources) {
                webhook.write(to: &writer, origin: origin, withCreator: true, source: source)
            }
            writer.endArray()
        }
    }

    /// For each webhook the channel that it follows, as long as its creator can read that.
    private func sources(of list: [Webhook]) async throws -> [FollowedChannel?] {
        let channels = try await webhooks.followedChannels(list.compactMap(\.sourceChannelID))
        guard !channels.isEmpty else { return list.map { _ in nil } }
        return try await boundedMap(list, concurrency: 8) { webhook -> FollowedChannel? in
            guard let source = webhook.sourceChannelID.flatMap({ channels[$0] }),
                try await services.canFollow(source.id, in: source.guildID, as: webhook.creator.id)
            else { return nil }
            return source
        }
    }
}

extension Webhooks {
    /// The webhook whose id and token stand in the path.
    func authenticate(_ request: APIRequest) async throws -> Webhook {
        guard let webhook = try await find(request.id("webhook")) else { throw APIError.unknownWebhook }
        guard webhook.sourceChannelID == nil, ConstantTime.equal(webhook.token.utf8, try request.text("token").utf8)
        else {
            throw APIError.invalidWebhookToken
        }
        if webhook.isSuspended { throw APIError.webhookSuspended }
        return webhook
    }
}
