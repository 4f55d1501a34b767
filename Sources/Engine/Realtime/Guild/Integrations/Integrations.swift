import FluxCommands
import FluxCore

/// Making, changing and deleting webhooks, and setting the rules about commands.
extension GuildState {
    mutating func plan(_ operation: IntegrationOperation, _ request: GuildRequest) throws(APIError) -> GuildPlan {
        switch operation {
        case .createWebhook(let channelID, let token, let origin, let application):
            try requireWebhookHome(channelID, request)
            guard let creator = members[request.callerID]?.user else { throw .missingAccess }
            var reader = request.reader
            let name = reader.require("name", reader.name("name", Webhook.nameLength)) ?? ""
            let face = WebhookProfile(name: name, avatar: reader.imageHash("avatar").value)
            try reader.finish()
            var webhook = Webhook(
                id: try request.mint(), guildID: guild.id, channelID: channelID, creator: creator, face: face,
                token: token)
            webhook.grantedTo = application
            return try put(webhook, over: nil, origin: origin, request)
        case .updateWebhook(let id, let origin):
            let old = try webhookToManage(id, request)
            var (new, reader) = (old, request.reader)
            new.face.name = reader.name("name", Webhook.nameLength).value ?? old.face.name
            reader.imageHash("avatar").apply(to: &new.face.avatar)
            // The token does not move its webhook.
            if request.command.caller != .nobody {
                new.channelID = reader.snowflake("channel_id").value ?? old.channelID
            }
            try reader.finish()
            if new.channelID != old.channelID {
                try requireWebhookHome(new.channelID, request)
                if new.sourceChannelID != nil { try requireFollowerHome(new.channelID) }
            }
            return try put(new, over: old, origin: origin, request)
        case .follow(let source, let channelID, let token):
            return try follow(source, into: channelID, token: token, request)
        case .deleteWebhook(let id):
            return GuildPlan(changes: [.webhookDeleted(try webhookToManage(id, request))], reply: .nothing)
        case .setCommandPermissions(let applicationID, let id):
            return try setCommandPermissions(id, of: applicationID, request)
        }
    }

    /// To follow a channel again changes nothing, and answers with the same webhook.
    private mutating func follow(
        _ source: FollowedChannel, into channelID: ChannelID, token: String, _ request: GuildRequest
    ) throws(APIError) -> GuildPlan {
        try requireWebhookHome(channelID, request)
        try requireFollowerHome(channelID)
        guard let creator = members[request.callerID]?.user else { throw .missingAccess }
        let known = request.planning.integrations.webhooks.first {
            $0.channelID == channelID && $0.sourceChannelID == source.id
        }
        let id = try request.mint()
        var webhook =
            known
            ?? Webhook(
                id: id, guildID: guild.id, channelID: channelID, creator: creator, face: source.face, token: token)
        webhook.sourceChannelID = source.id
        var plan = try put(webhook, over: known, origin: "", request)
        plan.reply = .ok { $0.json(["channel_id": JSON(source.id), "webhook_id": JSON(webhook.id)]) }
        if known == nil { plan.errands[channelID] = .followed(source, by: creator.id) }
        return plan
    }

    private func requireFollowerHome(_ channelID: ChannelID) throws(APIError) {
        guard channels[channelID]?.kind == .text else { throw .wrongChannelKind }
    }

    private mutating func webhookToManage(_ id: WebhookID, _ request: GuildRequest) throws(APIError) -> Webhook {
        guard let webhook = request.planning.integrations.webhooks.first(where: { $0.id == id }) else {
            throw .unknownWebhook
        }
        if request.command.caller != .nobody { try requireWebhookManager(of: webhook.channelID, request) }
        return webhook
    }

    private mutating func requireWebhookManager(of channelID: ChannelID, _ request: GuildRequest) throws(APIError) {
        let held = try checkedPermissions(of: request.callerID, in: channelID, at: request.now)
        guard held.contains(.manageWebhooks) else { throw .missingPermissions }
    }

    /// Refuses a channel into which the caller cannot put a webhook. A thread uses those of its channel.
    private mutating func requireWebhookHome(_ channelID: ChannelID, _ request: GuildRequest) throws(APIError) {
        try requireWebhookManager(of: channelID, request)
        guard let kind = channels[channelID]?.kind, kind.holdsMessages || kind.isForum else { throw .wrongChannelKind }
    }

    private func put(_ webhook: Webhook, over old: Webhook?, origin: String, _ request: GuildRequest) throws(APIError)
        -> GuildPlan
    {
        let stored = request.planning.integrations
        if webhook.channelID != old?.channelID,
            stored.webhooks.count(where: { $0.channelID == webhook.channelID }) >= Webhook.perChannel
        {
            throw .tooManyWebhooks
        }
        if old == nil, stored.webhooks.count >= Webhook.perGuild { throw .tooManyGuildWebhooks }
        return GuildPlan(
            changes: webhook == old ? [] : [.webhookChanged(webhook, from: old)],
            reply: .ok { webhook.write(to: &$0, origin: origin, withCreator: request.command.caller != .nobody) }
        )
    }

    private mutating func setCommandPermissions(
        _ id: Snowflake, of applicationID: ApplicationID, _ request: GuildRequest
    ) throws(APIError) -> GuildPlan {
        let (actor, stored) = (try actor(of: request), request.planning.integrations)
        try actor.require([.manageGuild, .manageRoles])
        let rules = try CommandPermissions.rules(in: request.body)
        guard let bot = members[applicationID]?.user else { throw .missingAccess }
        guard bot.isBot else { throw .unknownApplication }
        if id != applicationID {
            guard let command = stored.command, command.applicationID == applicationID,
                command.guildID ?? guild.id == guild.id
            else { throw .unknownCommand }
            // Otherwise a manager could grant themselves a command that is meant for administrators.
            let manager = CommandUser(
                id: actor.userID, roles: actor.member.roles, permissions: actor.permissions, channel: nil)
            guard manager.mayUse(command, rules: stored.rules) else { throw .missingPermissions }
        }
        let permissions = CommandPermissions(id: id, applicationID: applicationID, guildID: guild.id, rules: rules)
        return GuildPlan(
            changes: [.commandPermissionsChanged(permissions, from: stored.rules[id])],
            reply: .ok { $0.json(permissions.json) })
    }

    /// WEBHOOKS_UPDATE for each of these channels.
    func webhookEvents(in channelIDs: Set<ChannelID>) -> [GuildEvent] {
        channelIDs.sorted().map { id in
            GuildEvent(.webhooksUpdate, audience: .viewers(of: id)) {
                $0.json(["guild_id": JSON(guild.id), "channel_id": JSON(id)])
            }
        }
    }
}
