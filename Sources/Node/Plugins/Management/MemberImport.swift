import FluxAPI
import FluxCore

/// Numbers that a manager brings into the storage of a plugin's members. Applying them twice changes nothing more.
struct MemberImport: Sendable {
    static let limit = 10_000

    let key: String
    /// Whether a number also replaces a higher one.
    let replaces: Bool
    let isDryRun: Bool
    private var userIDs: [JSON] = []
    private var numbers: [JSON] = []

    init(body: JSON, manifest: PluginManifest) throws(APIError) {
        var reader = BodyReader(body)
        replaces = reader.bool("replace").value ?? false
        isDryRun = reader.bool("dry_run").value ?? false
        try reader.finish()
        let key = body["key"]?.stringValue
        guard let declared = manifest.imports.first(where: { $0.key == key && $0.destination == .memberStorage }) else {
            throw .form(["key"], code: "BASE_TYPE_CHOICES", message: "The plugin imports no such number.")
        }
        self.key = declared.key
        guard let rows = body["values"]?.arrayValue, rows.count <= Self.limit else {
            throw .form(
                ["values"], code: "BASE_TYPE_MAX_LENGTH", message: "Must be a list of up to \(Self.limit) items.")
        }
        for (index, row) in rows.enumerated() {
            // Id 0 holds the guild's own values.
            guard let userID = row["user_id"]?.snowflakeValue, let id = Int64(userID.description), id > 0 else {
                throw .form(["values", "\(index)", "user_id"], code: "NUMBER_TYPE_COERCE", message: "Must be an id.")
            }
            guard let number = row["value"]?.coercedInt, (0...declared.max).contains(number) else {
                throw .form(
                    ["values", "\(index)", "value"], code: "NUMBER_TYPE_COERCE",
                    message: "Must be a whole number from 0 to \(declared.max).")
            }
            userIDs.append(JSON(userID))
            numbers.append(JSON(number))
        }
    }

    /// An item of `guild_plugins.imports`.
    var stored: JSON {
        ["key": .string(key), "replace": .bool(replaces), "user_ids": .array(userIDs), "numbers": .array(numbers)]
    }
}

extension Schema {
    static let pluginImport = named(
        "PluginImport",
        [
            "key": .text, "into": .choice("member_storage", "settings"), "label": .text, "help?": .text,
            "max?": .integer, "columns": .map(.list(.text)),
        ])
    static let pluginImportResult = named(
        "PluginImportResult",
        [
            "changed": .integer, "waiting": .integer,
            "changes": .list(["user_id": .id, "old_value": .nullable(.number), "new_value": .integer]),
        ])
}
