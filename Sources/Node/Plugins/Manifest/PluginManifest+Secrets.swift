import FluxCore

/// Among a plugin's settings, `true` stands for a secret that is set. Only the running plugin gets the secret itself.
extension PluginManifest {
    var secretKeys: [String] { settings.filter { $0.kind == .secret }.map(\.key) }

    /// The secrets that stand in settings as texts.
    func secrets(in settings: JSON) -> [String: String] {
        var found: [String: String] = [:]
        for key in secretKeys {
            if let text = settings[key]?.stringValue, !text.allSatisfy(\.isWhitespace) { found[key] = text }
        }
        return found
    }

    /// Puts what is stored in the place of each secret that the settings leave out or give as `true`.
    func keepingSecrets(of stored: GuildPlugin, in settings: JSON) -> JSON {
        guard var kept = settings.objectValue else { return settings }
        let unsealed = secrets(in: stored.settings)
        for key in secretKeys where (settings[key] ?? .bool(true)) == .bool(true) {
            kept[key] = unsealed[key].map(JSON.string) ?? (stored.secretKeys.contains(key) ? .bool(true) : .null)
        }
        return .object(kept)
    }

    /// Replaces each secret among the values. One that `secrets` lacks is left out.
    func inserting(_ secrets: [String: JSON], into values: JSON) -> JSON {
        var all = values.objectValue ?? JSONObject()
        for key in secretKeys { all[key] = secrets[key] }
        return .object(all)
    }
}
