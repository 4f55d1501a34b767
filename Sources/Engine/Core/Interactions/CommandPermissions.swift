/// A guild's rules for one command, or for all commands of an application.
public struct CommandPermissions: Sendable, Equatable {
    /// The `type` of a rule.
    enum Subject: Int {
        case role = 1
        case user, channel
    }

    /// The command's id, or the application's.
    public let id: Snowflake
    public let applicationID: ApplicationID
    public let guildID: GuildID
    /// Objects of `id`, `type` and `permission`. The guild's id means everyone, and the id below it all channels.
    public let rules: [JSON]

    public init(id: Snowflake, applicationID: ApplicationID, guildID: GuildID, rules: [JSON]) {
        self.id = id
        self.applicationID = applicationID
        self.guildID = guildID
        self.rules = rules
    }

    /// Reads up to 100 rules from a body's `permissions`.
    public static func rules(in body: JSON) throws(APIError) -> [JSON] {
        var reader = BodyReader(body)
        var subjects: [JSON] = []
        let field = reader.parts("permissions", count: 0...100) { rule in
            let subject = JSON(members: [
                "id": rule.require("id", rule.snowflake("id")).map { JSON($0) },
                "type": rule.require("type", rule.choice("type", of: [1, 2, 3])).map { JSON($0) },
            ])
            if subjects.contains(subject) {
                rule.refuse("id", code: "BASE_TYPE_INVALID", message: "It has a rule already.")
            }
            subjects.append(subject)
            return subject.overlaid(with: [
                "permission": .bool(rule.require("permission", rule.bool("permission")) ?? false)
            ])
        }
        let rules = reader.require("permissions", field) ?? []
        try reader.finish()
        return rules
    }

    public var json: JSON {
        [
            "id": JSON(id), "application_id": JSON(applicationID), "guild_id": JSON(guildID),
            "permissions": .array(rules),
        ]
    }

    /// The changes for the audit log, which names each rule by its subject's id.
    public func auditChanges(from former: CommandPermissions?) -> [JSON] {
        let before = former?.rules ?? []
        return Set((before + rules).compactMap { $0["id"]?.stringValue }).sorted().flatMap { id -> [JSON] in
            let (old, new) = (before.first { $0["id"] == .string(id) }, rules.first { $0["id"] == .string(id) })
            return old == new ? [] : [JSON(members: ["key": .string(id), "old_value": old, "new_value": new])]
        }
    }

    /// Nil where no rule applies.
    func allows(channel: ChannelID) -> Bool? {
        allows(.channel, [channel]) ?? allows(.channel, [Snowflake(guildID.rawValue &- 1)])
    }

    /// Nil where no rule applies.
    func allows(user: UserID, roles: Set<RoleID>) -> Bool? {
        allows(.user, [user]) ?? allows(.role, roles) ?? allows(.role, [guildID])
    }

    private func allows(_ subject: Subject, _ ids: Set<Snowflake>) -> Bool? {
        let found = rules.filter {
            $0["type"]?.intValue == subject.rawValue && $0["id"]?.snowflakeValue.map(ids.contains) == true
        }
        return found.isEmpty ? nil : found.contains { $0["permission"] == true }
    }
}

/// A member who wants to use commands.
public struct CommandUser: Sendable {
    let id: UserID
    let roles: Set<RoleID>
    let permissions: Permissions
    let channel: ChannelID?

    /// - Parameter channel: the parent, in a thread. Nil leaves the rules about channels out.
    public init(id: UserID, roles: [RoleID], permissions: Permissions, channel: ChannelID?) {
        self.id = id
        self.roles = Set(roles)
        self.permissions = permissions
        self.channel = channel
    }

    /// Decides in this order: ADMINISTRATOR, the command's rules, the application's rules, `default_member_permissions`.
    /// - Parameter rules: the guild's, by their id.
    public func mayUse(_ command: ApplicationCommand, rules: [Snowflake: CommandPermissions]) -> Bool {
        if permissions.contains(.administrator) { return true }
        guard permissions.contains(.useApplicationCommands) else { return false }
        let (own, shared) = (rules[command.id], rules[command.applicationID])
        if let channel, (own?.allows(channel: channel) ?? shared?.allows(channel: channel)) == false { return false }
        if let verdict = own?.allows(user: id, roles: roles) { return verdict }
        // The application's rules can only take away. Allowing a bot for everyone must not open its moderation commands.
        let definition = command.definition.json
        guard shared?.allows(user: id, roles: roles) != false, definition["default_permission"] != false else {
            return false
        }
        guard let needed = definition["default_member_permissions"].flatMap({ Permissions(json: $0) }) else {
            return true
        }
        return !needed.isEmpty && permissions.isSuperset(of: needed)
    }
}
