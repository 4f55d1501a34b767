import FluxCore

/// Reads a manifest's commands: Discord's JSON, in which names may stand for its numbers.
enum ManifestCommands {
    private static let commandTypes = ["CHAT_INPUT", "USER", "MESSAGE"]
    private static let optionTypes = [
        "SUB_COMMAND", "SUB_COMMAND_GROUP", "STRING", "INTEGER", "BOOLEAN", "USER", "CHANNEL", "ROLE", "MENTIONABLE",
        "NUMBER", "ATTACHMENT",
    ]
    private static let sharedKeys = [
        "name", "description", "type", "options", "name_localizations", "description_localizations",
    ]
    private static let commandKeys = [
        "default_member_permissions", "nsfw", "contexts", "integration_types", "dm_permission",
    ]
    private static let optionKeys = [
        "required", "choices", "autocomplete", "min_value", "max_value", "min_length", "max_length", "channel_types",
        "file_types",
    ]

    static func read(_ node: ManifestNode) throws(PluginProblem) -> [CommandDefinition] {
        let bodies = try node.items().map(command)
        let commands: [CommandDefinition]
        do {
            commands = try CommandDefinition.list(.array(bodies))
        } catch {
            let first = error.form?.entries.first
            throw node.problem(first?.message ?? error.message, at: first?.path ?? [])
        }
        for kind in [CommandKind.user, .message] where commands.count(where: { $0.kind == kind }) > 15 {
            throw node.problem("may have at most 15 user commands and 15 message commands")
        }
        return commands
    }

    private static func command(_ node: ManifestNode) throws(PluginProblem) -> JSON {
        var command = try object(node, keys: commandKeys, types: commandTypes)
        if let names = node["default_member_permissions"], Permissions(json: names.json) == nil {
            let permissions = try names.set { name throws(PluginProblem) in try name.one(of: Permissions.named) }
            command[names.name] = .string(Permissions(permissions).description)
        }
        return .object(command)
    }

    private static func option(_ node: ManifestNode) throws(PluginProblem) -> JSON {
        var option = try object(node, keys: optionKeys, types: optionTypes)
        if let kinds = try node["channel_types"]?.set(ChannelKind.read) {
            option["channel_types"] = .array(kinds.map { JSON($0.rawValue) })
        }
        return .object(option)
    }

    private static func object(_ node: ManifestNode, keys: [String], types: [String]) throws(PluginProblem)
        -> JSONObject
    {
        try node.allowKeys(sharedKeys + keys)
        var object = node.json.objectValue ?? JSONObject()
        if let type = node["type"], type.json.coercedInt == nil {
            object["type"] = JSON(try type.one(of: zip(types, 1...).map { ($0, $1) }))
        }
        if let options = node["options"] { object["options"] = .array(try options.items().map(option)) }
        return object
    }
}
