import FluxCore

/// What a bot token reaches on Discord, and what it lacks for a move.
package struct DiscordPreview: Sendable {
    /// One guild as the bot sees it.
    package struct Found: Sendable {
        package let id: GuildID
        /// The guild object.
        package let json: JSON
        package let channels: [JSON]
        let botID: UserID
        let botRoles: [RoleID]

        package var name: String { String((json["name"]?.stringValue ?? "\(id)").unicodeScalars.prefix(100)) }

        /// The bot's, in the guild or in one of its channels.
        package func permissions(in channel: JSON? = .none) -> Permissions {
            func held(_ id: RoleID) -> Permissions {
                json.elements("roles").first { $0["id"]?.snowflakeValue == id }?["permissions"].flatMap(
                    Permissions.init(json:)) ?? []
            }
            let base = PermissionComputation.base(
                isOwner: json["owner_id"]?.snowflakeValue == botID, everyone: held(id), roles: botRoles.map(held))
            guard let channel else { return base }
            let overwrites = Self.overwrites(of: channel)
            return PermissionComputation.inChannel(
                base: base, guildID: id, memberID: botID, hasRole: botRoles.contains, overwrites: overwrites,
                isTimedOut: false)
        }

        package static func overwrites(of channel: JSON) -> [Overwrite] {
            channel.elements("permission_overwrites").compactMap { json in
                var reader = BodyReader(json)
                return Overwrite(imported: &reader)
            }
        }

        /// Discord answers an empty history without these permissions, and no error.
        package func canRead(_ channel: JSON) -> Bool {
            let hasVoice = channel["type"]?.intValue.flatMap(ChannelKind.init)?.hasVoice == true
            return permissions(in: channel).isSuperset(of: [
                .viewChannel, .readMessageHistory, hasVoice ? .connect : [],
            ])
        }
    }

    package let botID: UserID
    package let botName: String
    package let applicationID: ApplicationID
    package let inviteURL: String
    package let readsContent: Bool
    package let readsMembers: Bool
    /// The first 200.
    package let guilds: [(id: GuildID, name: String)]
    /// The one that was asked for, or the bot's only one. Nil if the bot is not in it.
    package let guild: Found?

    package init(_ client: DiscordClient, guild wanted: GuildID?) async throws {
        let (bot, application) = (try await client.get("/users/@me"), try await client.get("/applications/@me"))
        guard let botID = bot["id"]?.snowflakeValue, let applicationID = application["id"]?.snowflakeValue else {
            throw DiscordError.unreachable("Its answer names no bot; check discord.api_url.")
        }
        (self.botID, self.applicationID, botName) = (botID, applicationID, bot["username"]?.stringValue ?? "")
        inviteURL = client.addresses.inviteURL(of: applicationID)
        // Each intent has one flag for verified bots and one for the others.
        let flags = application["flags"]?.intValue ?? 0
        (readsMembers, readsContent) = (flags & 3 << 14 != 0, flags & 3 << 18 != 0)
        guilds = (try await client.get("/users/@me/guilds").arrayValue ?? []).compactMap { json in
            json["id"]?.snowflakeValue.map { ($0, json["name"]?.stringValue ?? "") }
        }
        guard let id = wanted ?? (guilds.count == 1 ? guilds[0].id : nil),
            let json = try await client.getIfAllowed("/guilds/\(id)?with_counts=true")
        else {
            guild = nil
            return
        }
        guild = Found(
            id: id, json: json, channels: try await client.get("/guilds/\(id)/channels").arrayValue ?? [], botID: botID,
            botRoles: try await client.get("/guilds/\(id)/members/\(botID)").elements("roles").compactMap(
                \.snowflakeValue))
    }

    package static let contentRemedy = "Switch on Message Content Intent on the Bot page of the developer portal."

    /// Whether the guild may have channels that the bot does not know of. Discord lists only those that it can view.
    package var mayMissChannels: Bool { guild?.permissions().contains(.administrator) == false }

    /// What will be missing, each with its remedy.
    package var problems: [String] {
        var problems: [String] = []
        if !readsContent { problems.append("No messages can be read. \(Self.contentRemedy)") }
        if !readsMembers {
            problems.append(
                "Members, their roles and nicknames cannot be read. Switch on Server Members Intent on the Bot page of the developer portal."
            )
        }
        guard let guild else { return problems }
        let remedy = "Give the bot's role the Administrator permission."
        let needs: [(Permissions, String)] = [
            (.banMembers, "Bans"), (.manageGuild, "AutoMod rules"), (.manageThreads, "Private threads"),
        ]
        for (needed, what) in needs where !guild.permissions().contains(needed) {
            problems.append("\(what) cannot be read. \(remedy)")
        }
        if mayMissChannels {
            problems.append("Private channels may be missing, because Discord hides them from the bot. \(remedy)")
        }
        let hidden = guild.channels.filter { $0["type"] != JSON(ChannelKind.category.rawValue) && !guild.canRead($0) }
        if !hidden.isEmpty {
            let names = hidden.prefix(5).map { "#" + ($0["name"]?.stringValue ?? "") }.joined(separator: ", ")
            problems.append(
                "The messages of \(names)\(hidden.count > 5 ? " and \(hidden.count - 5) more" : "") cannot be read. \(remedy)"
            )
        }
        return problems
    }

    package var counts: KeyValuePairs<String, Int> {
        [
            "channels": guild?.channels.count { $0["type"] != JSON(ChannelKind.category.rawValue) } ?? 0,
            "roles": max(0, (guild?.json.elements("roles").count ?? 0) - 1),
            "members": guild?.json["approximate_member_count"]?.intValue ?? 0,
            "emojis": guild?.json.elements("emojis").count ?? 0,
            "stickers": guild?.json.elements("stickers").count ?? 0,
        ]
    }
}
