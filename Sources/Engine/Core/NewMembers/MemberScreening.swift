/// The form that people fill in to become full members: rules to accept, and questions whose answers a moderator reviews.
package struct MemberScreening: Sendable, Equatable {
    /// The rules, and five questions.
    package static let fieldLimit = 6

    package var isEnabled = false
    package var description: String?
    package var fields: [ScreeningField] = []
    /// When the form last changed; nil if there has never been one.
    package var version: Timestamp?

    /// Whether new members are `pending` until they accept the rules.
    package var hasRules: Bool { isEnabled && fields.contains { $0.kind == .terms } }
    /// Whether people apply instead of joining.
    package var needsApproval: Bool { isEnabled && fields.contains { $0.kind != .terms } }

    package var json: JSON {
        [
            "version": version.map { .string($0.iso8601) } ?? .null,
            "description": description.map(JSON.string) ?? .null, "form_fields": .array(fields.map(\.json)),
        ]
    }

    /// Takes the fields of a PATCH.
    package mutating func update(_ reader: inout BodyReader) {
        reader.bool("enabled").apply(to: &isEnabled, default: false)
        reader.optionalName("description", 0...300).apply(to: &description)
        reader.parts("form_fields", count: 0...Self.fieldLimit) { ScreeningField(&$0) }.apply(to: &fields, default: [])
        if fields.count(where: { $0.kind == .terms }) > 1 {
            reader.refuse("form_fields", code: "BASE_TYPE_INVALID", message: "At most 1 field may be of type TERMS.")
        } else if isEnabled, fields.isEmpty, !reader.hasErrors {
            reader.refuse("form_fields", code: "BASE_TYPE_REQUIRED", message: "Add a rule or a question first.")
        }
    }

    /// Reads an application, which answers every field in order. Returns the fields with their responses.
    package func readApplication(_ reader: inout BodyReader) -> [JSON] {
        guard isCurrent(&reader) else { return [] }
        var rest = fields[...]
        let answers = reader.parts("form_fields", count: fields.count...fields.count) { part in
            rest.popFirst()?.answered(&part) ?? JSON.null
        }
        return reader.require("form_fields", answers) ?? []
    }

    /// Reads a member's acceptance of the rules. Members answer no questions, so other fields may be there or not.
    package func readAcceptance(_ reader: inout BodyReader) -> [JSON] {
        guard isCurrent(&reader) else { return [] }
        let given = reader.list("form_fields", count: 0...Self.fieldLimit).value ?? []
        if !given.contains(where: { $0["field_type"] == "TERMS" && $0["response"] == true }) {
            reader.refuse("form_fields", code: "BASE_TYPE_REQUIRED", message: "The rules must be accepted.")
        }
        return fields.filter { $0.kind == .terms }.map { $0.json.overlaid(with: ["response": true]) }
    }

    /// Nobody agrees to rules that have changed since they read them.
    private func isCurrent(_ reader: inout BodyReader) -> Bool {
        guard let seen = reader.timestamp("version").value, seen != version else { return true }
        reader.refuse("version", code: "BASE_TYPE_INVALID", message: "The form has changed. Read it again.")
        return false
    }
}

/// The rules or one question of a `MemberScreening`.
package struct ScreeningField: Sendable, Equatable {
    package enum Kind: String, Sendable, CaseIterable {
        case terms = "TERMS"
        case shortText = "TEXT_INPUT"
        case paragraph = "PARAGRAPH"
        case choice = "MULTIPLE_CHOICE"
    }

    package private(set) var kind = Kind.shortText
    private var label = "Read and agree to the rules"
    private var description: String?
    private var placeholder: String?
    private var isRequired = true
    /// The rules, or the choices.
    private var items: [String] = []

    init(_ reader: inout BodyReader) {
        if let name = reader.require("field_type", reader.string("field_type", length: 1...32)) {
            kind = Kind(rawValue: name) ?? kind
            if kind.rawValue != name {
                let names = Kind.allCases.map(\.rawValue).joined(separator: ", ")
                reader.refuse("field_type", code: "BASE_TYPE_CHOICES", message: "Value must be one of {\(names)}.")
            }
        }
        let named = reader.name("label", 1...300)
        label = (kind == .terms ? named.value : reader.require("label", named)) ?? label
        description = reader.optionalName("description", 0...300).value
        isRequired = reader.bool("required").value != false || kind == .terms
        switch kind {
        case .terms: items = reader.require("values", reader.names("values", count: 1...16, length: 1...300)) ?? []
        case .choice: items = reader.require("choices", reader.names("choices", count: 1...8, length: 1...150)) ?? []
        case .shortText, .paragraph: placeholder = reader.optionalName("placeholder", 0...150).value
        }
    }

    var json: JSON {
        var object = JSONObject()
        object["field_type"] = .string(kind.rawValue)
        object["label"] = .string(label)
        object["required"] = .bool(isRequired)
        if let description { object["description"] = .string(description) }
        if let placeholder { object["placeholder"] = .string(placeholder) }
        if !items.isEmpty { object[kind == .terms ? "values" : "choices"] = .array(items.map(JSON.string)) }
        return .object(object)
    }

    /// The field with the `response` that was given. Its other keys are the guild's, whatever the applicant sent.
    func answered(_ reader: inout BodyReader) -> JSON {
        let response: JSON?
        switch kind {
        case .terms: response = reader.bool("response").value == true ? JSON.bool(true) : .none
        case .choice: response = reader.integer("response", in: 0...items.count - 1).value.map { JSON($0) }
        case .shortText, .paragraph:
            response = reader.optionalName("response", 0...(kind == .paragraph ? 1_000 : 150)).value.map(JSON.string)
        }
        if let response { return json.overlaid(with: ["response": response]) }
        if isRequired, !reader.hasErrors {
            reader.refuse("response", code: "BASE_TYPE_REQUIRED", message: "This field is required")
        }
        return json
    }
}
