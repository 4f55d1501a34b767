/// The components that only modals have.
extension ComponentForm {
    /// Reads a modal: its `custom_id`, its `title` and up to five components.
    static func modal(from reader: inout BodyReader) -> JSON {
        var form = ComponentForm()
        form.isModal = true
        let components = form.children(1...5, [.row, .text, .label], &reader)
        return JSON(members: [
            "custom_id": reader.require("custom_id", reader.string("custom_id", length: 1...100)).map(JSON.string),
            "title": reader.require("title", reader.text("title", length: 1...45)).map(JSON.string),
            "components": components.map(form.numbered),
        ])
    }

    mutating func label(_ reader: inout BodyReader) -> KeyValuePairs<String, JSON?> {
        let input = reader.part("component") { read(ComponentKind.inputs, &$0) }
        return [
            "label": reader.require("label", reader.text("label", length: 1...45)).map(JSON.string),
            "description": reader.text("description", length: 0...100).json,
            "component": reader.require("component", input),
        ]
    }

    mutating func textInput(_ reader: inout BodyReader) -> KeyValuePairs<String, JSON?> {
        let longest = reader.integer("max_length", in: 1...4_000).value ?? 4_000
        return [
            "custom_id": requiredCustomID(&reader), "style": JSON(reader.choice("style", of: [1, 2]).value ?? 1),
            "label": reader.text("label", length: 0...45).json,
            "min_length": JSON(reader.integer("min_length", in: 0...longest).value ?? 0), "max_length": JSON(longest),
            "value": reader.string("value", length: 0...4_000).json,
            "placeholder": reader.text("placeholder", length: 0...100).json,
        ]
    }

    /// Reads a file upload, a radio group or a checkbox group.
    mutating func choice(_ kind: ComponentKind, _ reader: inout BodyReader) -> KeyValuePairs<String, JSON?> {
        let count = kind == .radioGroup ? 2...10 : 1...10
        let options = kind == .upload ? nil : reader.require("options", options(&reader, count: count))
        let usual = kind == .checkboxGroup ? options?.count ?? 1 : 1
        let most = kind == .radioGroup ? 1 : reader.integer("max_values", in: 1...10).value ?? usual
        return [
            "file_types": kind == .upload ? FileTypes.read(from: &reader) : .none,
            "custom_id": requiredCustomID(&reader), "options": options.map(JSON.array),
            "min_values": JSON(reader.integer("min_values", in: 0...most).value ?? 1), "max_values": JSON(most),
        ]
    }
}
