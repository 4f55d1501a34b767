/// A bot's first answer to an interaction. The channel checks the `data` of a message.
public struct InteractionResponse: Sendable {
    /// The `type` of the callback.
    public enum Kind: Int, Sendable {
        case message = 4
        case deferredMessage, deferredUpdate, update, choices, modal
    }

    public let kind: Kind
    public let data: JSON

    /// Reads a callback; 400/50035 also if its type does not fit the interaction.
    public init(_ body: JSON, to interaction: Interaction) throws(APIError) {
        let fitting: [Kind] =
            switch interaction.kind {
            case .command: [.message, .deferredMessage, .modal]
            case .component: [.message, .deferredMessage, .deferredUpdate, .update, .modal]
            case .autocomplete: [.choices]
            case .modal: [.message, .deferredMessage, .deferredUpdate] + (interaction.sourceID == nil ? [] : [.update])
            }
        var reader = BodyReader(body)
        kind = reader.require("type", reader.choice("type", of: fitting.map(\.rawValue))).flatMap(Kind.init) ?? .message
        let given = reader.object("data").value ?? [:]
        var inner = BodyReader(given, path: ["data"])
        switch kind {
        case .message, .update, .deferredUpdate:
            data = given
        case .deferredMessage:
            data = [
                "flags": JSON((inner.integer("flags", in: 0...Int(Int32.max)).value ?? 0) & MessageLimits.ephemeralFlag)
            ]
        case .choices:
            var form = CommandForm()
            data = [
                "choices": .array(
                    form.choices(of: interaction.focusedType.flatMap(OptionKind.init(rawValue:)) ?? .string, &inner))
            ]
        case .modal:
            data = ComponentForm.modal(from: &inner)
        }
        reader.merge(inner)
        try reader.finish()
    }

    /// The answer to a callback that asks `with_response`.
    public func result(for interaction: Interaction, message: JSON?) -> JSON {
        let flags = message?["flags"]?.intValue
        var resource = JSONObject()
        resource["type"] = JSON(kind.rawValue)
        if kind == .message || kind == .update { resource["message"] = message }
        let summary = JSON(members: [
            "id": JSON(interaction.id), "type": JSON(interaction.kind.rawValue), "response_message_id": message?["id"],
            "response_message_loading": flags.map { JSON.bool($0 & MessageLimits.loadingFlag != 0) },
            "response_message_ephemeral": flags.map { JSON.bool($0 & MessageLimits.ephemeralFlag != 0) },
        ])
        return ["interaction": summary, "resource": .object(resource)]
    }
}
