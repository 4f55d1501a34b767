import FluxCluster
import FluxCommands
import FluxCore

/// The channels of a guild that a member may view. Immutable and shared by all members with equal rights, so that a loop asks
/// once per event and group of members, not once per member.
public final class ChannelVisibility: Sendable, Hashable {
    public let channels: Set<ChannelID>
    /// Those of `channels` in which the member lacks READ_MESSAGE_HISTORY.
    public let withoutHistory: Set<ChannelID>
    private let hash: Int

    public init(_ channels: Set<ChannelID>, withoutHistory: Set<ChannelID> = []) {
        self.channels = channels
        self.withoutHistory = withoutHistory
        hash = channels.hashValue ^ (withoutHistory.hashValue &* 31)
    }

    public func contains(_ channel: ChannelID) -> Bool { channels.contains(channel) }

    /// Whether the member gets a channel's events without the messages that replies quote.
    func hidesHistory(of channel: ChannelID) -> Bool { !withoutHistory.isEmpty && withoutHistory.contains(channel) }

    public static func == (left: ChannelVisibility, right: ChannelVisibility) -> Bool {
        left === right
            || (left.hash == right.hash && left.channels == right.channels
                && left.withoutHistory == right.withoutHistory)
    }

    public func hash(into hasher: inout Hasher) { hasher.combine(hash) }
}

extension WireWriter {
    mutating func visibility(_ visibility: ChannelVisibility) {
        list(Array(visibility.channels))
        list(Array(visibility.withoutHistory))
    }
}

extension WireReader {
    mutating func visibility() throws(WireError) -> ChannelVisibility {
        let channels = try list(of: ChannelID.self)
        let withoutHistory = try list(of: ChannelID.self)
        return ChannelVisibility(Set(channels), withoutHistory: Set(withoutHistory))
    }
}
