import FluxCore
import Foundation

/// Answers of the administrators' API as text for a terminal.
enum AdminText {
    /// One field. People's text cannot move the cursor, break the line or turn its direction.
    static func field(_ key: String, of object: JSON) -> String {
        guard let value = object[key], !value.isNull else { return "-" }
        if let truth = value.boolValue { return truth ? "yes" : "no" }
        if key.hasSuffix("_at") { return TextTable.moment(value) }
        if key.hasSuffix("bytes"), let bytes = value.intValue { return size(bytes) }
        let words = value.arrayValue?.compactMap(\.stringValue).joined(separator: ", ")
        let text = value.stringValue ?? (words == "" ? nil : words) ?? String(decoding: value.encoded(), as: UTF8.self)
        return text.unicodeScalars.map { scalar in
            let isUnsafe = scalar.properties.generalCategory == .control || scalar.properties.isBidiControl
            return isUnsafe ? scalar.escaped(asASCII: true) : String(scalar)
        }.joined()
    }

    static func table(_ rows: [JSON], _ columns: [String]) -> [String] {
        guard !rows.isEmpty else { return ["None."] }
        let cells = rows.map { row in
            columns.map { column in
                let text = field(column, of: row)
                return text.count > 48 ? text.prefix(47) + "…" : text
            }
        }
        return TextTable.lines([columns.map { $0.uppercased() }] + cells)
    }

    /// All fields of an object, one a line. Inner objects and lists follow, indented.
    static func record(_ object: JSON) -> [String] {
        var (fields, sections) = ([[String]](), [String]())
        for member in object.objectValue?.members ?? [] {
            var inner: [String] = []
            switch member.value {
            case .object: inner = record(member.value)
            case .array(let rows):
                if let first = rows.first?.objectValue { inner = table(rows, first.members.map(\.key)) }
            default: fields.append([member.key, field(member.key, of: object)])
            }
            if !inner.isEmpty { sections += ["\(member.key):"] + inner.map { "  " + $0 } }
        }
        return TextTable.lines(fields) + sections
    }

    private static func size(_ bytes: Int) -> String {
        let units = [("GiB", 1 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10)]
        guard let (name, size) = units.first(where: { bytes >= $1 }) else { return "\(bytes) B" }
        return String(format: "%.1f ", Double(bytes) / Double(size)) + name
    }
}
