import FluxCluster
import FluxCore

/// The state that a Guild actor leaves to its successor.
package struct GuildHandoverState: WireRecord, Equatable {
    var guildID: GuildID
    /// Members who are not offline.
    var presences: [MemberPresence]
    /// The members whom changes of access must name, as in `GuildWatchers`.
    var watchers: [UserID] = []
}
