import FluxCore

/// A value of a manifest with its line. Whoever reads a scalar decides its type, so `version: 1.10` stays as written.
struct ManifestNode {
    enum Content {
        case scalar(String, isQuoted: Bool)
        case list([ManifestNode])
        case mapping([ManifestNode])
    }

    /// What messages call it. For a member of a mapping, this is its key.
    let name: String
    let line: Int
    let content: Content

    var isNull: Bool {
        guard case .scalar(let text, isQuoted: false) = content else { return false }
        return ["", "~", "null", "Null", "NULL"].contains(text)
    }

    /// A member that has a value.
    subscript(key: String) -> ManifestNode? {
        guard case .mapping(let members) = content else { return nil }
        return members.first { $0.name == key && !$0.isNull }
    }

    func require(_ key: String) throws(PluginProblem) -> ManifestNode {
        guard case .mapping = content else { throw problem("must consist of `key: value` pairs") }
        guard let member = self[key] else { throw problem("needs a value for \(key)") }
        return member
    }

    func allowKeys(_ keys: [String]) throws(PluginProblem) {
        guard case .mapping(let members) = content else { throw problem("must consist of `key: value` pairs") }
        guard let unknown = members.first(where: { !keys.contains($0.name) }) else { return }
        throw .manifest(
            line: unknown.line, "unknown key \"\(unknown.name)\"; the keys here are \(keys.joined(separator: ", "))")
    }

    func text() throws(PluginProblem) -> String {
        guard case .scalar(let text, _) = content else {
            throw problem("must be a text; put it in quotes if it starts with { or [")
        }
        return text
    }

    /// A text that people read, without white space around it.
    func label(limit: Int) throws(PluginProblem) -> String {
        let text = try text().split(whereSeparator: \.isWhitespace).joined(separator: " ")
        guard (1...limit).contains(text.unicodeScalars.count),
            !text.unicodeScalars.contains(where: { $0.properties.generalCategory == .control })
        else { throw problem("must have 1 to \(limit) printable characters") }
        return text
    }

    func integer(in range: ClosedRange<Int>) throws(PluginProblem) -> Int {
        guard case .scalar(let text, _) = content, let number = Int(text), range.contains(number) else {
            throw problem("must be a whole number from \(range.lowerBound) to \(range.upperBound)")
        }
        return number
    }

    func bool() throws(PluginProblem) -> Bool {
        guard case .scalar(let text, _) = content, let value = Bool(text.lowercased()) else {
            throw problem("must be true or false")
        }
        return value
    }

    /// The value that this name stands for, in any case.
    func one<Value>(of choices: [(name: String, value: Value)]) throws(PluginProblem) -> Value {
        let text = try text()
        let wanted = text.lowercased()
        if let choice = choices.first(where: { $0.name.lowercased() == wanted }) { return choice.value }
        let names = choices.map(\.name).joined(separator: ", ")
        throw problem("cannot be \"\(PluginProblem.excerpt(text))\"; choose from \(names)")
    }

    /// The items of a list. A scalar counts as a list of one.
    func items(limit: Int = 100) throws(PluginProblem) -> [ManifestNode] {
        if case .scalar = content { return [self] }
        guard case .list(let items) = content else { throw problem("must be a list, with \"- \" before each item") }
        guard items.count <= limit else { throw problem("may have at most \(limit) items") }
        return items
    }

    /// The items of a list, converted, without repetitions.
    func set<Value: Equatable>(_ read: (ManifestNode) throws(PluginProblem) -> Value) throws(PluginProblem) -> [Value] {
        try items().map(read).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    }

    var json: JSON {
        switch content {
        case .list(let items): .array(items.map(\.json))
        case .mapping(let members): .object(JSONObject(members.map { .init(key: $0.name, value: $0.json) }))
        case .scalar where isNull: .null
        case .scalar(let text, isQuoted: true): .string(text)
        case .scalar(let text, isQuoted: false): (try? JSON.parse(Array(text.lowercased().utf8))) ?? .string(text)
        }
    }

    func problem(_ predicate: String) -> PluginProblem { .manifest(line: line, "\(name) \(predicate)") }

    /// An error that was found in `json`, at the line of the deepest node on its path.
    func problem(_ message: String, at path: [String]) -> PluginProblem {
        var node = self
        for step in path {
            if case .list(let items) = node.content, let index = Int(step), items.indices.contains(index) {
                node = items[index]
            } else {
                node = node[step] ?? node
            }
        }
        return .manifest(line: node.line, "\(path.last { Int($0) == nil } ?? name): \(message)")
    }
}

extension PluginProblem {
    static func manifest(line: Int, _ message: String) -> PluginProblem {
        PluginProblem(file: PluginManifest.file, line: line, message: message)
    }
}
