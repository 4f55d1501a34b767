import FluxCore

/// The events that a plugin can ask for.
package enum PluginEvents {
    package static let offered: [EventKind] = [.messageCreate, .guildMemberAdd]
}
