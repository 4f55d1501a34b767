import FluxCommands
import FluxCore
import FluxSecurity
import FluxStore

/// Making, listing, changing and deleting webhooks (protocol 5.9).
public struct WebhookRoutes: Sendable {
    private let services: Services
    private let webhooks: Webhooks
    private let origin: String

    /// 68 characters, as libraries expect when they parse a webhook's address.
    private static let tokenBytes = 51

    public init(services: Services, database: Database, publicOrigin: String) {
        self.services = services
        webhooks = Webhooks(database)
        origin = publicOrigin
    }

    public func register(in routes: RouteTable) {
        routes.add(.post, "/channels/{channel}/webhooks", access: .user, limit: .guildChange) { try await create($0) }
        routes.add(.get, "/channels/{channel}/webhooks", access: .user) { call in
            let channel = try call.id("channel")
            guard let guild = try await services.owners.guild(of: channel) else {
                _ = try await services.channelReply(.get, on: channel, call)
                return answer([])
            }
            try await requireManager(of: channel, in: guild, call)
            return answer(try await webhooks.list(in: guild).filter { $0.channelID == channel })
        }
        routes.add(.get, "/guilds/{guild}/webhooks", access: .user) { call in
            let guild = try call.id("guild")
            let access = try await services.access(of: call.caller.userID, in: guild, channels: .all)
            try access.require(.manageWebhooks)
            // A token would let the caller write where they may not.
            return answer(
                try await webhooks.list(in: guild).filter {
                    access.channels[$0.channelID]?.contains(.manageWebhooks) == true
                })
        }
        for (path, access) in [("/webhooks/{webhook}", Access.user), ("/webhooks/{webhook}/{token}", .anyone)] {
            routes.add(.get, path, access: access) { answer(try await find($0, toRead: true), to: $0) }
            routes.add(.patch, path, access: access, limit: .guildChange) { try await update($0) }
            routes.add(.delete, path, access: access, limit: .guildChange) { try await delete($0) }
        }
    }

    private func create(_ call: APIRequest) async throws -> APIResponse {
        let channel = try call.id("channel")
        guard let guild = try await services.owners.guild(of: channel) else { throw APIError.notInDirectMessage }
        try await requireManager(of: channel, in: guild, call)
        let token = SecureRandom.text(byteCount: Self.tokenBytes)
        return try await perform(.createWebhook(channel, token: token, origin: origin), on: guild, call)
    }

    private func update(_ call: APIRequest) async throws -> APIResponse {
        let webhook = try await find(call)
        return try await perform(.updateWebhook(webhook.id, origin: origin), on: webhook.guildID, call)
    }

    private func delete(_ call: APIRequest) async throws -> APIResponse {
        let webhook = try await find(call)
        return try await services.perform(.integration(.deleteWebhook(webhook.id)), on: webhook.guildID, call)
    }

    /// The guild checks the permission when it makes the change. The route's own check only spares reading a stranger's picture.
    private func perform(_ operation: IntegrationOperation, on guild: GuildID, _ call: APIRequest) async throws
        -> APIResponse
    {
        let body = try await services.images.replaceImages(in: call.json(pictures: ["avatar"]), keys: ["avatar"])
        return try await services.perform(.integration(operation), on: guild, call, body: body)
    }

    // MARK: Access

    /// The webhook of the path, for the holder of its token or a manager of its channel. A bot may also read its own.
    private func find(_ call: APIRequest, toRead: Bool = false) async throws -> Webhook {
        guard let caller = call.credential else { return try await webhooks.authenticate(call) }
        guard let webhook = try await webhooks.find(call.id("webhook")) else { throw APIError.unknownWebhook }
        if toRead, webhook.applicationID == caller.userID { return webhook }
        try await requireManager(of: webhook.channelID, in: webhook.guildID, call)
        return webhook
    }

    private func requireManager(of channel: ChannelID, in guild: GuildID, _ call: APIRequest) async throws {
        try await services.access(of: call.caller.userID, in: guild, channels: .one(channel))
            .require(.manageWebhooks, in: channel)
    }

    // MARK: Responses

    private func answer(_ webhook: Webhook, to call: APIRequest) -> APIResponse {
        .writing { webhook.write(to: &$0, origin: origin, withCreator: call.credential != nil) }
    }

    private func answer(_ list: [Webhook]) -> APIResponse {
        .writing { writer in
            writer.beginArray()
            for webhook in list { webhook.write(to: &writer, origin: origin, withCreator: true) }
            writer.endArray()
        }
    }
}

extension Webhooks {
    /// The webhook whose id and token stand in the path.
    func authenticate(_ call: APIRequest) async throws -> Webhook {
        guard let webhook = try await find(call.id("webhook")) else { throw APIError.unknownWebhook }
        guard ConstantTime.equal(webhook.token.utf8, try call.text("token").utf8) else {
            throw APIError.invalidWebhookToken
        }
        return webhook
    }
}
