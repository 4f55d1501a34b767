import FluxCore

/// What the plugins of one guild share.
@PluginActor
final class PluginGuild {
    let slot: Slot
    var plugins: [EnabledPlugin] = []

    init(_ id: GuildID) { slot = Slot(of: id) }

    func hasPlugin(withBot id: UserID) -> Bool { plugins.contains { $0.botID == id } }
}
