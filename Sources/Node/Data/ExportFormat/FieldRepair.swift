import FluxCore

/// The smallest change that answers one complaint of a reader.
struct FieldRepair {
    /// An object that is still refused after so many readings is given up.
    static let roundLimit = 100
    static let filledIn = "is filled in"

    /// A part of these would mean something else, so they are left out instead of cut.
    private static let indivisible: Set = [
        "url", "icon_url", "icon", "image", "custom_id", "preferred_locale", "emoji_name", "unicode_emoji", "flags",
        "system_channel_flags", "color", "regex_patterns", "keyword_filter", "allow_list",
    ]
    /// Required texts that Discord lets be blank.
    private static let labels: Set = ["name", "title", "label", "text", "description", "value", "tags", "location"]
    /// Switches that restrict people. In doubt they are on.
    private static let restrictions: Set = ["nsfw", "locked", "moderated"]

    private let error: FormErrors.Entry
    private let found: JSON?

    init(_ error: FormErrors.Entry, in json: JSON) {
        self.error = error
        found = json.value(at: error.path[...])
    }

    private var key: String { FieldChange.shape(of: error.path).last ?? "" }
    private var placeholder: JSON { key == "name" ? "unnamed" : "-" }
    /// The limits in the complaint's sentence, whose wording is Discord's.
    private var limits: [Int] { error.message.split { !$0.isNumber && $0 != "-" }.compactMap { Int($0) } }

    /// Nil if only giving up the whole object would help.
    func apply(to json: inout JSON, fallbacks: JSON) -> FieldChange? {
        var path = error.path
        guard !path.isEmpty else { return nil }
        if let (value, text) = replacement(fallbacks), let changed = json.setting(value, at: path[...]) {
            json = changed
            return FieldChange(path: path, text: text)
        }
        while !path.isEmpty, json.value(at: path[...])?.isNull ?? true {
            // Null in a list is a wrong element. In an object it is a missing member, which takes the object with it.
            if path.last.flatMap({ Int($0) }) != nil, json.value(at: path[...]) != .none { break }
            path.removeLast()
        }
        guard !path.isEmpty, let changed = json.setting(.none, at: path[...]) else { return nil }
        let shown = json.value(at: path[...]).flatMap { $0.stringValue ?? $0.intValue.map(String.init) }
        json = changed
        let quoted = shown.map { "\"\(String($0.unicodeScalars.prefix(260)))\" " } ?? ""
        let reason = path == error.path ? error.message : "\(key): \(error.message)"
        return FieldChange(path: path, text: "\(quoted)is left out (\(reason))")
    }

    private func replacement(_ fallbacks: JSON) -> (JSON, String)? {
        guard let found, !found.isNull else {
            if error.path.count == 1, let value = fallbacks[key] { return (value, Self.filledIn) }
            return isLabel ? (placeholder, Self.filledIn) : nil
        }
        if error.code.hasSuffix("SIZE_EXCEEDED"), let shorter = Self.halvingLongestText(of: found) {
            return (shorter, "is shortened (\(error.message))")
        }
        if error.code == "BOOLEAN_TYPE_CONVERT", Self.restrictions.contains(key) { return (true, "is switched on") }
        let isLength = error.code.hasSuffix("_LENGTH")
        if let elements = found.arrayValue, !elements.isEmpty, error.code.hasPrefix("BASE_TYPE") {
            let limit = min(elements.count - 1, isLength ? limits.last ?? .max : .max)
            return (.array(Array(elements.prefix(limit))), "is cut to \(limit) of \(elements.count)")
        }
        guard !Self.indivisible.contains(key) else { return nil }
        if error.code == "NUMBER_TYPE_MIN" || error.code == "NUMBER_TYPE_MAX", let limit = limits.last {
            return (JSON(limit), "is set to \(limit)")
        }
        guard let text = found.stringValue else { return nil }
        if text.isInvisible {
            return isLabel && error.code != "BASE_TYPE_MAX_LENGTH" ? (placeholder, Self.filledIn) : nil
        }
        guard isLength, let least = limits.first, let most = limits.last else { return nil }
        let scalars = text.unicodeScalars
        if scalars.count > most { return (.string(String(scalars.prefix(most))), "is cut to \(most) characters") }
        guard scalars.count < least else { return nil }
        return (
            .string(text + String(repeating: "_", count: least - scalars.count)), "is padded to \(least) characters"
        )
    }

    /// No placeholder is an emoji.
    private var isLabel: Bool {
        Self.labels.contains(key) && error.path.last == key && error.path.dropLast().last != "emoji"
    }

    private static func halvingLongestText(of json: JSON) -> JSON? {
        var longest = (path: [String](), count: 1)
        func search(_ json: JSON, _ path: [String]) {
            if let count = json.stringValue?.unicodeScalars.count, count > longest.count { longest = (path, count) }
            for (index, element) in (json.arrayValue ?? []).enumerated() { search(element, path + [String(index)]) }
            for member in json.objectValue?.members ?? [] where !indivisible.contains(member.key) {
                search(member.value, path + [member.key])
            }
        }
        search(json, [])
        guard !longest.path.isEmpty, let text = json.value(at: longest.path[...])?.stringValue else { return .none }
        return json.setting(.string(String(text.unicodeScalars.prefix(longest.count / 2))), at: longest.path[...])
    }
}

extension JSON {
    fileprivate func value(at path: ArraySlice<String>) -> JSON? {
        guard let step = path.first else { return .some(self) }
        guard let elements = arrayValue else { return self[step]?.value(at: path.dropFirst()) }
        guard let index = Int(step), elements.indices.contains(index) else { return .none }
        return elements[index].value(at: path.dropFirst())
    }

    /// The same with another value there, or without one. Nil if the path leads nowhere.
    fileprivate func setting(_ new: JSON?, at path: ArraySlice<String>) -> JSON? {
        guard let step = path.first else { return .none }
        var inner = new
        if path.count > 1 {
            guard let changed = value(at: [step])?.setting(new, at: path.dropFirst()) else { return .none }
            inner = .some(changed)
        }
        if var object = objectValue {
            object[step] = inner
            return .object(object)
        }
        guard var elements = arrayValue, let index = Int(step), elements.indices.contains(index) else { return .none }
        if let inner { elements[index] = inner } else { elements.remove(at: index) }
        return .array(elements)
    }
}
