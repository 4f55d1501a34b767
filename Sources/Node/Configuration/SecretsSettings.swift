/// The operator's master key for the secrets in Postgres.
package struct SecretsSettings: Sendable, Equatable {
    /// The key is not stretched, so it must be too long to guess.
    private static let shortestKey = 32

    var key: Secret?
    var keyFile: String?
    var previousKey: Secret?
    var previousKeyFile: String?

    /// The broken rules, each with the key at which it is reported.
    var problems: [(key: String, message: String)] {
        guard let key, key.exposed.count < Self.shortestKey else { return [] }
        let path = keyFile == nil ? "secrets.key" : "secrets.key_file"
        return [
            (path, "\(path): needs at least \(Self.shortestKey) characters; make a key with `openssl rand -hex 32`")
        ]
    }
}

extension ConfigurationSchema {
    static let secrets: [ConfigurationKey] = [
        ConfigurationKey(
            "secrets.key", optional: .secret("32 or more random characters"), \.secrets.key, secret: true,
            "The same on every node. Default: derived from identity.json."),
        ConfigurationKey(
            "secrets.key_file", optional: .path, \.secrets.keyFile, "A file that contains it, instead of key."),
        ConfigurationKey(
            "secrets.previous_key", optional: .secret("a former key"), \.secrets.previousKey, secret: true,
            "Needed for one start after key was changed or removed."),
        ConfigurationKey(
            "secrets.previous_key_file", optional: .path, \.secrets.previousKeyFile,
            "A file that contains it, instead of previous_key."),
    ]
}
