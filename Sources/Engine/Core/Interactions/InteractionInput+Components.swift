extension InteractionInput {
    /// Reads a press of a button, or a choice in a menu, of a message.
    public mutating func read(_ given: JSON, forMessage message: JSON) throws(APIError) {
        guard let customID = given["custom_id"], let component = Self.find(customID, in: message),
            component["disabled"] != true, let kind = ComponentKind(of: component)
        else { throw .invalidInput(["data", "custom_id"], "The message has no such component, or it is disabled.") }
        data = component.keeping(["id", "custom_id"]).overlaid(with: ["component_type": JSON(kind.rawValue)])
        guard kind != .button else { return }
        let values = try values(of: component, in: given, at: ["data"])
        data = data.overlaid(with: ["values": .array(values)])
    }

    /// Reads a filled modal. Fields are found by `custom_id`, and errors name them by it.
    public mutating func read(_ given: JSON, forModal modal: JSON) throws(APIError) {
        var components: [JSON] = []
        for outer in modal.elements("components") {
            var answer = outer.keeping(["type", "id"])
            if let field = outer["component"] {
                answer = answer.overlaid(with: ["component": try self.answer(to: field, in: given)])
            } else if let field = outer.elements("components").first {
                answer = answer.overlaid(with: ["components": [try self.answer(to: field, in: given)]])
            }
            components.append(answer)
        }
        data = modal.keeping(["custom_id"]).overlaid(with: ["components": .array(components)])
    }

    private mutating func answer(to field: JSON, in all: JSON) throws(APIError) -> JSON {
        let customID = field["custom_id"] ?? .null
        let given = Self.find(customID, in: all) ?? [:]
        let path = ["data", "components", customID.stringValue ?? ""]
        var reader = BodyReader(given, path: path)
        let content: JSON
        switch ComponentKind(of: field) {
        case .textInput:
            let text = given["value"] == "" ? "" : reader.string("value", length: Self.lengths(of: field)).value ?? ""
            try reader.finish()
            if text.isEmpty, field["required"] == true {
                throw .invalidInput(path + ["value"], "This field is required")
            }
            content = ["value": .string(text)]
        case .checkbox:
            content = ["value": .bool(reader.bool("value").value ?? false)]
        case .radioGroup:
            let chosen = reader.json("value").value.map { [$0] } ?? []
            content = ["value": try values(of: field, in: ["values": .array(chosen)], at: path).first ?? .null]
        default:
            content = ["values": .array(try values(of: field, in: given, at: path))]
        }
        try reader.finish()
        return field.keeping(["type", "id", "custom_id"]).overlaid(with: content)
    }

    private mutating func values(of menu: JSON, in given: JSON, at parentPath: [String]) throws(APIError) -> [JSON] {
        var reader = BodyReader(given, path: parentPath)
        let chosen = reader.list("values", count: 0...max(1, menu["max_values"]?.intValue ?? 1)).value ?? []
        try reader.finish()
        if chosen.isEmpty, menu["required"] == false { return [] }
        let path = parentPath + ["values"]
        let fewest = menu["min_values"]?.intValue ?? 1
        guard chosen.count >= fewest else { throw .invalidInput(path, "Choose at least \(fewest).") }
        var values: [JSON] = []
        for given in chosen {
            let value: JSON? =
                switch ComponentKind(of: menu) {
                case .userMenu: try refer(to: given, as: .user, at: path)
                case .roleMenu: try refer(to: given, as: .role, at: path)
                case .mentionableMenu: try refer(to: given, as: .mentionable, at: path)
                case .channelMenu: try refer(to: given, as: .channel(menu.elements("channel_types")), at: path)
                case .upload: try refer(to: given, as: .attachment, at: path, fileTypes: menu.elements("file_types"))
                default: menu.elements("options").compactMap { $0["value"] }.first { $0 == given }
                }
            guard let value, !values.contains(value) else {
                throw .invalidInput(path, "Must be among the options, each once.")
            }
            values.append(value)
        }
        return values
    }

    /// The component of this `custom_id`, at any depth below `parent`.
    private static func find(_ customID: JSON, in parent: JSON) -> JSON? {
        for child in parent.elements("components") + [parent["accessory"], parent["component"]].compactMap(\.self) {
            if child["custom_id"] == customID { return child }
            if let found = find(customID, in: child) { return found }
        }
        return .none
    }
}
