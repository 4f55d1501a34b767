import FluxCore

/// Decides whether somebody may direct a plugin. Nobody may do or see through its bot what they could not do or see themselves.
struct PluginRights: Sendable {
    struct Person: Sendable {
        var place: HierarchyPlace
        /// In the guild as a whole.
        var permissions: Permissions
        /// In the channels and threads that they see.
        var channels: [ChannelID: Permissions]
    }

    struct Refusal: Equatable {
        let code, message: String
    }

    /// A bot gets these in a chosen channel, as far as its manifest has them.
    private static let inChosenChannels: Permissions = [
        .sendMessages, .embedLinks, .attachFiles, .addReactions, .useExternalEmojis, .useExternalStickers, .sendPolls,
        .readMessageHistory, .mentionEveryone, .manageMessages, .pinMessages, .createPublicThreads,
        .createPrivateThreads, .sendMessagesInThreads, .manageThreads, .connect,
    ]
    /// These decide which messages a member can read.
    private static let reading: Permissions = [.viewChannel, .readMessageHistory, .manageThreads]
    /// These reach only the members and roles below one's own.
    private static let ranked: Permissions = [
        .manageRoles, .kickMembers, .banMembers, .moderateMembers, .manageNicknames,
    ]

    let guild: GuildSnapshot
    let person: Person
    let manifest: PluginManifest
    let stored: GuildPlugin
    /// The stored settings, as far as they still apply.
    let settings: PluginSettings
    let botRoles: [Role]
    /// In the guild as a whole, once the plugin is on.
    private let botPermissions: Permissions
    private let seenByBot: [ChannelID]

    /// - Parameter seenByBot: the channels and threads that the bot sees now.
    init(guild: GuildSnapshot, person: Person, manifest: PluginManifest, stored: GuildPlugin, seenByBot: [ChannelID]) {
        (self.guild, self.person, self.manifest, self.stored) = (guild, person, manifest, stored)
        self.seenByBot = seenByBot
        settings = guild.existing(
            of: manifest.keepingSecrets(of: stored, in: stored.settings), fields: manifest.settings)
        botRoles = (stored.botRoles ?? []).compactMap { guild.roles[$0] }
        botPermissions = PermissionComputation.base(
            isOwner: false, everyone: guild.roles[guild.id]?.permissions ?? [],
            roles: botRoles.map(\.permissions) + [manifest.permissions])
    }

    var givesRoles: Bool { manifest.permissions.contains(.manageRoles) }
    var botPlace: HierarchyPlace { guild.hierarchy.place(of: stored.botID ?? UserID(0), roles: botRoles) }
    var neededInChosenChannels: Permissions {
        manifest.permissions.intersection(Self.inChosenChannels).union(.viewChannel)
    }

    func botPermissions(in channel: Channel) -> Permissions {
        PermissionComputation.inChannel(
            base: botPermissions, guildID: guild.id, memberID: stored.botID ?? UserID(0),
            hasRole: (stored.botRoles ?? []).contains, overwrites: channel.overwrites, isTimedOut: false)
    }

    /// Throws 403/50013 unless the person may turn the plugin on, change it, and read its settings.
    func check() throws(APIError) {
        let lacking = botPermissions.intersection(.all).subtracting(person.permissions)
        guard lacking.isEmpty else {
            throw .beyondOwnRights(
                "This plugin has permissions that you lack: \(lacking.names.joined(separator: ", ")).")
        }
        guard botPermissions.isDisjoint(with: Self.ranked) || botPlace < person.place else {
            throw .beyondOwnRights("This plugin's role is not below your highest role.")
        }
        let used = manifest.permissions.union(Self.reading)
        guard seenByBot.allSatisfy({ holds(.viewChannel, in: $0) }),
            guild.channels.values.allSatisfy({ holds(botPermissions(in: $0).intersection(used), in: $0.id) })
        else { throw .beyondOwnRights("This plugin has more access to a channel than you have.") }
        // Otherwise turning it off would be a way around the checks above.
        guard settings.references.allSatisfy(isWithinRights) else {
            throw .beyondOwnRights("This plugin's settings name a channel or a role beyond your permissions.")
        }
    }

    /// Why the person may not choose this. A hidden channel looks like one that does not exist.
    func refusal(of reference: PluginSettings.Reference) -> Refusal? {
        switch reference.target {
        case .emoji: return guild.emojis.contains(reference.id) ? nil : .unknownEmoji
        case .channel(let kinds):
            guard let channel = guild.channels[reference.id], kinds.contains(channel.kind),
                holds(.viewChannel, in: channel.id)
            else { return .unknownChannel }
            return isWithinRights(reference) ? nil : .channelDenied
        case .role:
            guard let role = guild.roles[reference.id] else { return .unknownRole }
            if givesRoles, role.managed || role.isEveryone { return .roleManaged }
            return isWithinRights(reference) ? nil : .roleTooHigh
        }
    }

    /// The newly chosen roles that would give anybody power. Earlier choices may stay, because the guild checks each gift.
    func unsafeRoles(in chosen: PluginSettings) -> [PluginSetting.RolePurpose: [RoleID: Refusal]] {
        let (offered, staff) = (chosen.roles(for: .offered), chosen.roles(for: .staff))
        let harmless = guild.hierarchy.harmless(
            among: offered, roles: guild.roles, channels: guild.channels, staff: guild.staffRoles.union(staff))
        let powerful = offered.subtracting(harmless).subtracting(settings.roles(for: .offered))
        let open = staff.subtracting(settings.roles(for: .staff)).filter {
            $0 == guild.id || guild.roles[$0]?.isInPrompt == true
        }
        return [
            .offered: Dictionary(uniqueKeysWithValues: powerful.map { ($0, Refusal.rolePowerful) }),
            .staff: Dictionary(uniqueKeysWithValues: open.map { ($0, Refusal.roleOpen) }),
        ]
    }

    func holds(_ needed: Permissions, in channel: ChannelID) -> Bool {
        person.permissions.contains(.administrator) || needed.isSubset(of: person.channels[channel] ?? [])
    }

    func mayManage(_ role: Role) -> Bool {
        person.permissions.contains(.manageRoles) && guild.hierarchy.mayManage(role, from: person.place)
    }

    private func isWithinRights(_ reference: PluginSettings.Reference) -> Bool {
        switch reference.target {
        case .emoji: true
        case .channel: holds(neededInChosenChannels, in: reference.id)
        case .role: !givesRoles || guild.roles[reference.id].map(mayManage) == true
        }
    }
}

extension PluginRights.Refusal {
    static let unknownEmoji = Self(code: "EMOJI_INVALID", message: "No such emoji of the guild.")
    static let unknownRole = Self(code: "ROLE_INVALID", message: "No such role of the guild.")
    static let unknownChannel = Self(code: "CHANNEL_INVALID", message: "No such channel, or not of the right type.")
    static let channelDenied = Self(
        code: "PLUGIN_CHANNEL_DENIED", message: "You lack permissions that the plugin needs in this channel.")
    static let channelClosed = Self(
        code: "PLUGIN_CHANNEL_CLOSED", message: "You need Manage Permissions in this channel to let the plugin in.")
    static let roleManaged = Self(code: "PLUGIN_ROLE_MANAGED", message: "This role cannot be given to members.")
    static let rolePowerful = Self(
        code: "PLUGIN_ROLE_POWERFUL", message: "This role has a moderator's permissions, so it cannot be offered.")
    static let roleOpen = Self(
        code: "PLUGIN_ROLE_OPEN", message: "Anybody can get this role, so it cannot be the staff's.")
    static let roleTooHigh = Self(code: "PLUGIN_ROLE_TOO_HIGH", message: "This role is not below your highest role.")
}
