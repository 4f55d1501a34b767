import FluxAPI
import FluxCore

/// What the plugins of one guild share.
@PluginActor
final class PluginGuild {
    let slot: Slot
    var plugins: [EnabledPlugin] = []
    /// The depths of the latest posts that the server may delete. A job on any node does that, so its event has no cause.
    var postDepths = GenerationCache<MessageID, UInt8>(generationLimit: 1_000)

    init(_ id: GuildID) { slot = Slot(of: id) }

    func hasPlugin(withBot id: UserID) -> Bool { plugins.contains { $0.botID == id } }
}
