import FluxCluster
import FluxCore
import FluxStore

/// Where a guild's channels and active threads stand. The sessions of a batch share it, so it includes hidden ones.
package struct GuildHeads: Equatable {
    struct Head: Equatable {
        let id: ChannelID
        /// The channel whose viewers see it; nil for a private thread.
        let viewedWith: ChannelID?
        let log: DirectHead
        let lastPinAt: Timestamp?
        let hasDeletedTail: Bool
    }

    package let version: MentionCache.Version
    let channels: [Head]
}

extension GuildHeads: WireCodable {
    package func encode(to writer: inout WireWriter) {
        writer.signed(version.epoch)
        writer.unsigned(version.number)
        writer.list(channels)
    }

    package init(from reader: inout WireReader) throws(WireError) {
        version = MentionCache.Version(epoch: try reader.signed(), number: try reader.unsigned())
        channels = try reader.list()
    }
}

extension GuildHeads.Head: WireCodable {
    func encode(to writer: inout WireWriter) {
        writer.value(id)
        writer.optional(viewedWith)
        writer.value(log)
        writer.optional(lastPinAt)
        writer.bool(hasDeletedTail)
    }

    init(from reader: inout WireReader) throws(WireError) {
        self.init(
            id: try reader.value(), viewedWith: try reader.optional(), log: try reader.value(),
            lastPinAt: try reader.optional(), hasDeletedTail: try reader.bool())
    }
}
