/// A command that a bot has registered, for one guild or for all of its guilds.
public struct ApplicationCommand: Sendable, Equatable {
    public var id: Snowflake
    public var applicationID: ApplicationID
    /// Nil for a global command.
    public var guildID: GuildID?
    /// Changes with the definition, so that a client with an old one is refused.
    public var version: Snowflake
    public var definition: CommandDefinition

    public init(
        id: Snowflake, applicationID: ApplicationID, guildID: GuildID?, version: Snowflake,
        definition: CommandDefinition
    ) {
        self.id = id
        self.applicationID = applicationID
        self.guildID = guildID
        self.version = version
        self.definition = definition
    }

    /// The command object.
    public var json: JSON {
        JSON(members: [
            "id": JSON(id), "application_id": JSON(applicationID), "guild_id": guildID.map { JSON($0) },
            "version": JSON(version),
        ]).overlaid(with: definition.json)
    }

    /// Whether its bot offers it in guilds, or else in a DM with the bot.
    public func isOffered(inGuilds: Bool) -> Bool {
        if guildID != nil { return inGuilds }
        if let contexts = definition.json["contexts"]?.arrayValue { return contexts.contains(inGuilds ? 0 : 1) }
        return inGuilds || definition.json["dm_permission"] != false
    }
}

/// The `type` of a command.
public enum CommandKind: Int, Sendable, CaseIterable {
    case slash = 1
    case user = 2
    case message = 3

    /// The most commands of this kind that an application has globally, and in each guild.
    var limit: Int { self == .slash ? 100 : 15 }
}

/// The `type` of a command's option.
enum OptionKind: Int, CaseIterable {
    case subcommand = 1
    case group, string, integer, boolean, user, channel, role, mentionable, number, attachment

    init?(of option: JSON) { self.init(rawValue: option["type"]?.intValue ?? 0) }

    /// Whether it holds other options instead of a value.
    var isBranch: Bool { self == .subcommand || self == .group }
    var hasChoices: Bool { self == .string || self == .integer || self == .number }
}
