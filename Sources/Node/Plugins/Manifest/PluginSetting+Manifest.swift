import FluxCore

extension PluginSetting {
    private enum TypeName: String, CaseIterable {
        case text, number, `switch`, choice, channel, role, emoji, secret, list
        case timeZone = "time_zone"

        var keys: [String] {
            switch self {
            case .text: ["max_length", "multiline"]
            case .number: ["min", "max"]
            case .choice: ["choices"]
            case .channel: ["channel_types"]
            case .list: ["max_items", "of", "fields"]
            case .role: ["purpose"]
            case .switch, .secret, .timeZone, .emoji: []
            }
        }

        init(_ node: ManifestNode, allowsList: Bool) throws(PluginProblem) {
            self = try node.one(of: Self.allCases.filter { allowsList || $0 != .list }.map { ($0.rawValue, $0) })
        }
    }

    /// Reads a manifest's settings, or the fields of a row inside `depth` lists.
    static func list(_ node: ManifestNode, depth: Int = 0) throws(PluginProblem) -> [PluginSetting] {
        var settings: [PluginSetting] = []
        for item in try node.items(limit: 50) {
            let setting = try PluginSetting(item, depth: depth)
            guard !settings.contains(where: { $0.key == setting.key }) else {
                throw item.problem("repeats the key \(setting.key)")
            }
            settings.append(setting)
            guard settings.count(where: { $0.kind == .secret }) <= PluginLimits.secrets else {
                throw node.problem("may have at most \(PluginLimits.secrets) secrets")
            }
        }
        return settings
    }

    private init(_ node: ManifestNode, depth: Int) throws(PluginProblem) {
        let type = try TypeName(node.require("type"), allowsList: depth < 2)
        let itemKeys = try Self.itemType(of: node)?.keys ?? []
        try node.allowKeys(["key", "type", "label", "help", "required", "default"] + type.keys + itemKeys)
        key = try node.require("key").text()
        guard key.utf8.count <= 32, key.first?.isLetter == true, key.isAlphanumeric(or: "_") else {
            throw try node.require("key").problem(
                "must be up to 32 letters, digits or underscores, starting with a letter")
        }
        label = try node.require("label").label(limit: 100)
        help = try node["help"]?.label(limit: 400)
        isRequired = try node["required"]?.bool() ?? false
        kind = try Self.kind(type, node, depth: depth)
        guard let given = node["default"] else { return }
        defaultValue = type == .text || type == .choice ? JSON.string(try given.text()) : given.json
        let checked = PluginSettings([:], fields: [self])
        if let error = checked.errors.entries.first {
            throw given.problem(error.message, at: Array(error.path.dropFirst(2)))
        }
        // An update could otherwise choose a role or a channel, with nobody's rights checked.
        guard checked.references.isEmpty else { throw given.problem("cannot name a channel, a role or a custom emoji") }
        defaultValue = checked.values[key]
    }

    private static func itemType(of node: ManifestNode) throws(PluginProblem) -> TypeName? {
        guard let name = node["of"] else { return nil }
        return try TypeName(name, allowsList: false)
    }

    private static func kind(_ type: TypeName, _ node: ManifestNode, depth: Int) throws(PluginProblem) -> Kind {
        switch type {
        case .text:
            return try .text(
                maxLength: node["max_length"]?.integer(in: 1...10_000) ?? 2_000,
                isMultiline: node["multiline"]?.bool() ?? false)
        case .number:
            let min = try node["min"]?.integer(in: numbers)
            return try .number(
                min: min, max: node["max"]?.integer(in: (min ?? numbers.lowerBound)...numbers.upperBound))
        case .switch: return .switch
        case .choice:
            let list = try node.require("choices")
            let choices = try list.items().map(choice)
            guard !choices.isEmpty, Set(choices.map(\.value)).count == choices.count else {
                throw list.problem("must have at least one item, and no value twice")
            }
            return .choice(choices)
        case .channel:
            let kinds = try node["channel_types"]?.set(ChannelKind.read) ?? []
            return .channel(kinds.isEmpty ? [.text, .news] : kinds)
        case .role: return try .role(node["purpose"]?.one(of: RolePurpose.allCases.map { ($0.rawValue, $0) }))
        case .secret:
            guard depth == 0, node["of"] == nil else { throw node.problem("cannot have a secret in a list") }
            // The manifest is no secret.
            if let given = node["default"] { throw given.problem("is not allowed for a secret") }
            return .secret
        case .emoji: return .emoji
        case .timeZone: return .timeZone
        case .list:
            let maxItems = try node["max_items"]?.integer(in: 1...1_000) ?? 25
            switch (try itemType(of: node), node["fields"]) {
            case (let item?, nil): return try .list(of: kind(item, node, depth: depth), maxItems: maxItems)
            case (nil, let fields?): return try .list(of: .row(list(fields, depth: depth + 1)), maxItems: maxItems)
            default: throw node.problem("is a list, so it needs either `of` or `fields`")
            }
        }
    }

    private static func choice(_ node: ManifestNode) throws(PluginProblem) -> Choice {
        try node.allowKeys(["value", "label"])
        return try Choice(
            value: node.require("value").label(limit: 100), label: node.require("label").label(limit: 100))
    }
}
