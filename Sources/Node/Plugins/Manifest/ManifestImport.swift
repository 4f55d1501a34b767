import FluxCore

/// Data that a guild's manager may bring from a file. The client reads the file, so only values reach the server.
struct ManifestImport: Sendable, Equatable {
    enum Destination: String, Sendable, CaseIterable {
        /// One number for each member, under `key`.
        case memberStorage = "member_storage"
        /// The rows of the list setting `key`.
        case settings
    }

    let key: String
    let destination: Destination
    let label: String
    let help: String?
    /// The highest number of a member.
    let max: Int
    /// Further names that a file may give to each column.
    private let columns: [String: [String]]

    static func list(_ node: ManifestNode?, settings: [PluginSetting]) throws(PluginProblem) -> [ManifestImport] {
        var imports: [ManifestImport] = []
        for item in try node?.items(limit: 10) ?? [] {
            let one = try ManifestImport(item, settings: settings)
            guard !imports.contains(where: { $0.key == one.key }) else {
                throw item.problem("repeats the key \(one.key)")
            }
            imports.append(one)
        }
        return imports
    }

    private init(_ node: ManifestNode, settings: [PluginSetting]) throws(PluginProblem) {
        destination = try node.require("into").one(of: Destination.allCases.map { ($0.rawValue, $0) })
        try node.allowKeys(["key", "into", "label", "help", "columns"] + (destination == .settings ? [] : ["max"]))
        let key = try node.require("key").label(limit: 32)
        self.key = key
        label = try node.require("label").label(limit: 100)
        help = try node["help"]?.label(limit: 400)
        max = try node["max"]?.integer(in: 1...PluginSetting.numbers.upperBound) ?? PluginSetting.numbers.upperBound
        var names = [key]
        if destination == .settings {
            guard case .list(.row(let fields), _)? = settings.first(where: { $0.key == key })?.kind,
                fields.first?.isRequired == true, fields.allSatisfy(\.kind.fitsInCell)
            else {
                throw try node.require("key").problem(
                    "must name a list whose fields are texts, numbers, switches or choices, the first one required")
            }
            names = fields.map(\.key)
        }
        try node["columns"]?.allowKeys(names)
        var columns: [String: [String]] = [:]
        for name in names {
            columns[name] = try node["columns"]?[name]?.set { item throws(PluginProblem) in try item.label(limit: 100) }
        }
        self.columns = columns
    }

    var json: JSON {
        var (object, names) = (JSONObject(), JSONObject())
        for (name, others) in columns.sorted(by: { $0.key < $1.key }) { names[name] = .array(others.map(JSON.string)) }
        object["key"] = .string(key)
        object["into"] = .string(destination.rawValue)
        object["label"] = .string(label)
        object["help"] = help.map(JSON.string)
        if destination == .memberStorage { object["max"] = JSON(max) }
        object["columns"] = .object(names)
        return .object(object)
    }
}

extension PluginSetting.Kind {
    /// Whether a table's cell can hold it. An id from elsewhere would name nothing here.
    fileprivate var fitsInCell: Bool {
        switch self {
        case .text, .number, .switch, .choice: true
        default: false
        }
    }
}
