import FluxCore

/// Where and when a node backs up, and under which passphrase.
package struct BackupSettings: Sendable, Equatable {
    package static let keepRange = 1...10_000

    package var directory: String?
    package var interval = Duration.seconds(86_400)
    package var hour = 3
    package var keep = 7
    package var passphrase: Secret?
    var passphraseFile: String?

    /// Whether the current interval has no backup yet. One from the future, after a wrong clock, does not count.
    package func isDue(at now: Timestamp, after backups: [Timestamp]) -> Bool {
        let start = now.seconds - (now.seconds - Int64(hour) * 3_600) % interval.components.seconds
        return !backups.contains { $0.seconds >= start && $0 <= now }
    }
}

extension ConfigurationSchema {
    static let backup: [ConfigurationKey] = [
        ConfigurationKey(
            "backup.directory", optional: .path, \.backup.directory,
            "Where this node keeps scheduled backups. If unset, it makes none."),
        ConfigurationKey(
            "backup.interval", .duration(.seconds(60) ... .seconds(31 * 86_400)), \.backup.interval,
            "The time between backups. The doctor and the alert warn after twice as long."),
        ConfigurationKey("backup.hour", .number(0...23), \.backup.hour, "The hour in UTC from which intervals count."),
        ConfigurationKey("backup.keep", .number(BackupSettings.keepRange), \.backup.keep, "How many backups are kept."),
        ConfigurationKey(
            "backup.passphrase", optional: .secret("12 or more characters"), \.backup.passphrase, secret: true,
            "Encrypts backups. Keep a copy elsewhere: nothing can be restored without it."),
        ConfigurationKey(
            "backup.passphrase_file", optional: .path, \.backup.passphraseFile,
            "A file that contains it, instead of passphrase."),
    ]
}

extension BackupSettings {
    /// The broken rules, each with the key at which it is reported.
    package var problems: [(key: String, message: String)] {
        guard let passphrase, passphrase.exposed.count < 12 else { return [] }
        let path = passphraseFile == nil ? "backup.passphrase" : "backup.passphrase_file"
        return [(path, "the backup's passphrase is too short; choose one of at least 12 characters")]
    }
}
