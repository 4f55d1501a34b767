import FluxCore
import FluxRealtime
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

    private func create(_ call: Call) async throws -> Answer {
        let channel = try call.id("channel")
        guard let guild = try await services.owners.guild(of: channel) else { throw APIError.notInDirectMessage }
        try await requireHome(channel, in: guild, call)
        guard let creator = try await services.directory.user(call.caller.userID) else { throw APIError.unauthorized }
        let body = try await call.json(pictures: ["avatar"])
        let webhook = Webhook(
            id: try services.owners.mintID(), guildID: guild, channelID: channel, creator: creator,
            face: try await face(in: body, replacing: nil), token: SecureRandom.text(byteCount: Self.tokenBytes))
        return try await put(webhook, replacing: nil, call)
    }

    private func update(_ call: Call) async throws -> Answer {
        let former = try await find(call)
        let body = try await call.json(pictures: ["avatar"])
        var webhook = former
        if call.credential != nil {
            var reader = BodyReader(body)
            webhook.channelID = reader.snowflake("channel_id").value ?? former.channelID
            try reader.finish()
            try await requireHome(webhook.channelID, in: webhook.guildID, call)
        }
        webhook.face = try await face(in: body, replacing: former.face)
        return webhook == former ? answer(webhook, to: call) : try await put(webhook, replacing: former, call)
    }

    private func delete(_ call: Call) async throws -> Answer {
        let webhook = try await find(call)
        let entries = try audit(from: webhook, to: nil, call)
        try await webhooks.delete(webhook, with: entries.map(Statement.insertAuditEntry))
        await announce(entries, in: [webhook.channelID], of: webhook.guildID, call)
        return .noContent
    }

    private func face(in body: JSON, replacing former: WebhookFace?) async throws -> WebhookFace {
        var reader = BodyReader(body)
        let field = reader.name("name", Webhook.nameLength)
        let name = former == nil ? reader.require("name", field) : field.value ?? former?.name
        try reader.finish()
        var face = WebhookFace(name: name ?? "", avatar: former?.avatar)
        if let avatar = try await services.images.replaceImages(in: body, keys: ["avatar"])["avatar"] {
            face.avatar = avatar.stringValue
        }
        return face
    }

    private func put(_ webhook: Webhook, replacing former: Webhook?, _ call: Call) async throws -> Answer {
        let entries = try audit(from: former, to: webhook, call)
        let refusal = try await webhooks.put(
            webhook, replacing: former, with: entries.map(Statement.insertAuditEntry))
        if let refusal { throw refusal }
        await announce(entries, in: [webhook.channelID, (former ?? webhook).channelID], of: webhook.guildID, call)
        return answer(webhook, to: call)
    }

    // MARK: Access

    /// The webhook of the path, for the holder of its token or a manager of its channel. A bot may also read its own.
    private func find(_ call: Call, toRead: Bool = false) async throws -> Webhook {
        guard let caller = call.credential else { return try await webhooks.authenticate(call) }
        guard let webhook = try await webhooks.find(call.id("webhook")) else { throw APIError.unknownWebhook }
        if toRead, webhook.applicationID == caller.userID { return webhook }
        try await requireManager(of: webhook.channelID, in: webhook.guildID, call)
        return webhook
    }

    @discardableResult
    private func requireManager(of channel: ChannelID, in guild: GuildID, _ call: Call) async throws -> MemberAccess {
        let access = try await services.access(of: call.caller.userID, in: guild, channels: .one(channel))
        try access.require(.manageWebhooks, in: channel)
        return access
    }

    /// Refuses a channel into which the caller cannot put a webhook.
    private func requireHome(_ channel: ChannelID, in guild: GuildID, _ call: Call) async throws {
        let type = try await requireManager(of: channel, in: guild, call).channel?["type"]?.intValue
        guard let kind = type.flatMap(ChannelKind.init(rawValue:)), kind.holdsMessages, !kind.isThread else {
            throw APIError.wrongChannelKind
        }
    }

    // MARK: Telling

    /// The audit entry of a change; none if it was made with the token, which names nobody.
    private func audit(from former: Webhook?, to webhook: Webhook?, _ call: Call) throws -> [AuditEntry] {
        guard call.credential != nil, let subject = webhook ?? former else { return [] }
        let changes = AuditEntry.changes(
            from: former?.audited ?? [:], to: webhook?.audited ?? [:], keys: ["name", "channel_id", "avatar_hash"])
        return [
            try services.auditEntry(
                former == nil ? .webhookCreate : webhook == nil ? .webhookDelete : .webhookUpdate, target: subject.id,
                in: subject.guildID, call, changes: changes)
        ]
    }

    /// The change is committed, so a failure here must not make the caller repeat it.
    private func announce(_ entries: [AuditEntry], in channels: Set<ChannelID>, of guild: GuildID, _ call: Call) async {
        do {
            for entry in entries { try await services.record(entry) }
            for channel in channels {
                try await services.publish(
                    .webhooksUpdate, ["guild_id": JSON(guild), "channel_id": JSON(channel)], in: guild,
                    toHoldersOf: .viewChannel, channel: channel)
            }
        } catch {
            call.context.logger.warning("a webhook's change was not announced", metadata: ["error": "\(error)"])
        }
    }

    private func answer(_ webhook: Webhook, to call: Call) -> Answer {
        .writing { webhook.write(to: &$0, origin: origin, withCreator: call.credential != nil) }
    }

    private func answer(_ list: [Webhook]) -> Answer {
        .writing { writer in
            writer.beginArray()
            for webhook in list { webhook.write(to: &writer, origin: origin, withCreator: true) }
            writer.endArray()
        }
    }
}

extension Webhook {
    fileprivate var audited: JSON {
        [
            "name": .string(face.name), "channel_id": JSON(channelID),
            "avatar_hash": face.avatar.map(JSON.string) ?? .null,
        ]
    }
}

extension Webhooks {
    /// The webhook whose id and token stand in the path.
    func authenticate(_ call: Call) async throws -> Webhook {
        guard let webhook = try await find(call.id("webhook")) else { throw APIError.unknownWebhook }
        guard ConstantTime.equal(webhook.token.utf8, try call.text("token").utf8) else {
            throw APIError.invalidWebhookToken
        }
        return webhook
    }
}
