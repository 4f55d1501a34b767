extension InteractionInput {
    /// Reads the use of a command. For autocomplete, one option is `focused`, and others that are missing or wrong are left out.
    public mutating func read(_ given: JSON, for command: ApplicationCommand, isAutocomplete: Bool) throws(APIError) {
        if let version = given["version"]?.snowflakeValue, version != command.version {
            throw .form(
                ["data", "version"], code: "INTERACTION_APPLICATION_COMMAND_INVALID_VERSION",
                message: "This command has changed. Choose it again.")
        }
        let definition = command.definition
        names = [definition.name]
        data = command.json.keeping(["id", "name", "type", "guild_id"])
        if definition.kind == .slash {
            let options = try options(of: definition.json, in: given, at: ["data"], isAutocomplete)
            if !options.isEmpty { data = data.overlaid(with: ["options": .array(options)]) }
        } else {
            let target = try refer(
                to: given["target_id"] ?? .null, as: definition.kind == .user ? .user : .message,
                at: ["data", "target_id"])
            data = data.overlaid(with: ["target_id": target])
        }
        if isAutocomplete, focusedType == nil {
            throw .invalidInput(["data", "options"], "An option with autocomplete must be focused.")
        }
    }

    private mutating func options(of parent: JSON, in given: JSON, at parentPath: [String], _ isAutocomplete: Bool)
        throws(APIError) -> [JSON]
    {
        var reader = BodyReader(given, path: parentPath)
        let entries = reader.list("options", count: 0...25).value ?? []
        try reader.finish()
        let listPath = parentPath + ["options"]
        var unused = parent.elements("options")
        if unused.first.flatMap(OptionKind.init(of:))?.isBranch == true, entries.count != 1 {
            throw .invalidInput(listPath, "Must be exactly one subcommand.")
        }
        var result: [JSON] = []
        for (index, entry) in entries.enumerated() {
            let path = listPath + [String(index)]
            guard let place = unused.firstIndex(where: { $0["name"] == entry["name"] }),
                let kind = OptionKind(of: unused[place])
            else {
                throw .invalidInput(path + ["name"], "The command has no such option, or it is given twice.")
            }
            let option = unused.remove(at: place)
            let content: JSON
            if kind.isBranch {
                names.append(option["name"]?.stringValue ?? "")
                content = ["options": .array(try options(of: option, in: entry, at: path, isAutocomplete))]
            } else if !isAutocomplete {
                content = ["value": try value(of: option, kind, in: entry, at: path)]
            } else if entry["focused"] == true, option["autocomplete"] == true, focusedType == nil {
                focusedType = kind.rawValue
                // Half a number is no number yet, so the focused value is always text.
                content = ["value": try value(of: .null, .string, in: entry, at: path), "focused": true]
            } else if let value = try? value(of: option, kind, in: entry, at: path) {
                content = ["value": value]
            } else {
                continue
            }
            result.append(option.keeping(["name", "type"]).overlaid(with: content))
        }
        if !isAutocomplete, let missing = unused.first(where: { $0["required"] == true })?["name"]?.stringValue {
            throw .invalidInput(listPath, "The option \(missing) is required.")
        }
        return result
    }

    private mutating func value(of option: JSON, _ kind: OptionKind, in entry: JSON, at path: [String]) throws(APIError)
        -> JSON
    {
        var reader = BodyReader(entry, path: path)
        let field: BodyField<JSON> =
            switch kind {
            case .string: reader.string("value", length: Self.lengths(of: option)).map(JSON.string)
            case .integer, .number: reader.number("value", of: kind, within: option)
            case .boolean: reader.bool("value").map(JSON.bool)
            default: reader.json("value")
            }
        let value = reader.require("value", field) ?? .null
        try reader.finish()
        let path = path + ["value"]
        if let choices = option["choices"]?.arrayValue {
            guard let chosen = choices.compactMap({ $0["value"] }).first(where: { $0 == value }) else {
                throw .invalidInput(path, "Must be one of the choices.")
            }
            return chosen
        }
        switch kind {
        case .user: return try refer(to: value, as: .user, at: path)
        case .role: return try refer(to: value, as: .role, at: path)
        case .mentionable: return try refer(to: value, as: .mentionable, at: path)
        case .channel: return try refer(to: value, as: .channel(option.elements("channel_types")), at: path)
        case .attachment:
            return try refer(to: value, as: .attachment, at: path, fileTypes: option.elements("file_types"))
        default: return value
        }
    }

    /// The lengths that an option or a text input allows.
    static func lengths(of field: JSON) -> ClosedRange<Int> {
        let shortest = field["min_length"]?.intValue ?? 0
        return shortest...max(shortest, field["max_length"]?.intValue ?? 6_000)
    }
}
