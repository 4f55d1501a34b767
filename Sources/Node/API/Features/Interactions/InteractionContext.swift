import FluxCommands
import FluxCore

/// A channel as one person has it, at the moment of an interaction.
struct InteractionContext: Sendable {
    let services: Services
    let userID: UserID
    let channelID: ChannelID
    let guildID: GuildID?
    let channel: ChannelReply
    let permissions: Permissions
    /// Nil in a direct conversation.
    let access: MemberAccess?
    /// The channel whose command rules and age limit count: a thread's parent, or else the channel.
    private var home: ChannelReply

    /// Throws 403/50001 unless the person may view the channel.
    init(_ channelID: ChannelID, for userID: UserID, _ services: Services) async throws {
        self.services = services
        self.userID = userID
        self.channelID = channelID
        guildID = try await services.owners.guild(of: channelID)
        guard let guildID else {
            access = nil
            permissions = .directMessage
            channel = try ChannelReply(
                await services.read(.get, in: channelID, as: Caller(userID: userID, isBot: false)))
            home = channel
            return
        }
        let access = try await services.access(of: userID, in: guildID, channels: .one(channelID))
        try access.require(.viewChannel, in: channelID)
        self.access = access
        permissions = access.channels[channelID] ?? []
        channel = try ChannelReply(json: access.channel ?? .null)
        home = channel
        if let parent = channel.parentID {
            let access = try await services.access(of: userID, in: guildID, channels: .one(parent))
            home = try ChannelReply(json: access.channel ?? .null)
        }
    }

    /// Whether the person may write here, and so may make a bot write.
    var mayWrite: Bool {
        permissions.contains(.sendMessages) && (!channel.isLocked || permissions.contains(.manageThreads))
    }

    /// Whether the person may use a command here, provided that its bot is here too.
    func allows(_ command: ApplicationCommand, rules: [Snowflake: CommandPermissions]) -> Bool {
        guard command.isOffered(inGuilds: guildID != nil), command.guildID ?? guildID == guildID,
            command.definition.json["nsfw"] != true || home.isNSFW,
            command.definition.kind != .slash || mayWrite
        else { return false }
        guard let access else { return true }
        return CommandUser(id: userID, roles: access.roles, permissions: permissions, channel: home.id)
            .mayUse(command, rules: rules)
    }

    /// The members of INTERACTION_CREATE that say where it happened and who did it. Throws 403/50001 if the bot is not here.
    func description(for bot: ApplicationID, user: JSON) async throws -> JSON {
        guard let guildID, let access else {
            guard channel.partnerID == bot else { throw APIError.missingAccess }
            return [
                "channel": Self.granting(permissions, channel.json).overlaid(with: ["recipients": [user]]),
                "user": user,
                "context": 1, "app_permissions": .string(String(permissions.rawValue)),
            ]
        }
        let held = try await services.access(of: bot, in: guildID, channels: .one(channelID)).channels[channelID] ?? []
        // Sessions pick the shard by the first member.
        return [
            "guild_id": JSON(guildID),
            "guild": ["id": JSON(guildID), "locale": .string(access.locale), "features": []],
            "guild_locale": .string(access.locale), "channel": Self.granting(permissions, channel.json),
            "member": Self.granting(permissions, access.member), "context": 0,
            "app_permissions": .string(String(held.rawValue)),
        ]
    }

    /// A member or channel object with its `permissions`.
    static func granting(_ permissions: Permissions, _ object: JSON) -> JSON {
        object.overlaid(with: ["permissions": .string(String(permissions.rawValue))])
    }
}

extension Services {
    /// A channel's answer to a read.
    func read(_ operation: ChannelOperation, in channel: ChannelID, as caller: Caller) async throws -> CommandReply {
        try await owners.perform(ChannelCommand(caller: caller, operation: operation), on: channel)
    }
}

/// Returns nil where the work is refused with 403 or 404.
package func unlessHidden<Value>(_ work: () async throws -> Value) async throws -> Value? {
    do {
        return try await work()
    } catch let error as APIError where error.status == 403 || error.status == 404 {
        return nil
    }
}
