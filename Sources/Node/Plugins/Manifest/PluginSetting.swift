import FluxCore

/// A field of a plugin's form.
package struct PluginSetting: Sendable, Equatable {
    indirect enum Kind: Sendable, Equatable {
        case text(maxLength: Int, isMultiline: Bool)
        case number(min: Int?, max: Int?)
        case `switch`
        case choice([Choice])
        case channel([ChannelKind])
        case role(RolePurpose?)
        case emoji
        case secret
        case timeZone
        case list(of: Kind, maxItems: Int)
        /// Only as the item of a list.
        case row([PluginSetting])
    }

    /// What a plugin does with a role. Without one, a plugin with MANAGE_ROLES is taken to offer the role unless that has power.
    enum RolePurpose: String, Sendable, CaseIterable {
        /// Anybody can get it from the plugin.
        case offered
        /// Its holders read the plugin's private threads.
        case staff
        case other
    }

    struct Choice: Sendable, Equatable {
        let value: String
        let label: String
    }

    /// The whole numbers that JavaScript holds exactly.
    static let numbers = (1 - 1 << 53)...(1 << 53 - 1)

    package let key: String
    package let label: String
    let help: String?
    let isRequired: Bool
    let kind: Kind
    var defaultValue: JSON?

    /// What a client makes the field from: the manifest's keys, with their defaults.
    package var json: JSON {
        var common = JSONObject()
        common["key"] = .string(key)
        common["label"] = .string(label)
        common["help"] = help.map(JSON.string)
        common["required"] = .bool(isRequired)
        common["default"] = defaultValue
        return JSON.object(common).overlaid(with: kind.json)
    }
}

extension PluginSetting.Kind {
    /// Whether it is, or holds, a setting for the staff's role.
    var namesStaff: Bool {
        switch self {
        case .role(let purpose): purpose == .staff
        case .list(let item, _): item.namesStaff
        case .row(let fields): fields.contains(where: \.kind.namesStaff)
        default: false
        }
    }

    fileprivate var json: JSON {
        switch self {
        case .text(let maxLength, let isMultiline):
            return ["type": "text", "max_length": JSON(maxLength), "multiline": .bool(isMultiline)]
        case .number(let min, let max):
            var object = JSONObject([.init(key: "type", value: "number")])
            object["min"] = min.map { JSON($0) }
            object["max"] = max.map { JSON($0) }
            return .object(object)
        case .switch: return ["type": "switch"]
        case .choice(let choices):
            let choices: [JSON] = choices.map { ["value": .string($0.value), "label": .string($0.label)] }
            return ["type": "choice", "choices": .array(choices)]
        case .channel(let kinds): return ["type": "channel", "channel_types": .array(kinds.map { JSON($0.rawValue) })]
        case .role: return ["type": "role"]
        case .emoji: return ["type": "emoji"]
        case .secret: return ["type": "secret", "max_length": JSON(PluginLimits.secretCharacters)]
        case .timeZone: return ["type": "time_zone"]
        case .row(let fields): return ["fields": .array(fields.map(\.json))]
        case .list(let item, let maxItems):
            var object = item.json.objectValue ?? JSONObject()
            object["of"] = object["type"]
            object["type"] = "list"
            object["max_items"] = JSON(maxItems)
            return .object(object)
        }
    }
}
