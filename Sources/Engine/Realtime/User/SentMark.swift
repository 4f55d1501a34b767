import FluxCluster
import FluxCore
import FluxStore

/// The newest message that the user has sent in a channel.
package struct SentMark: Equatable {
    package var channelID: ChannelID
    package var messageID: MessageID
}

extension SentMark: WireCodable {
    package func encode(to writer: inout WireWriter) {
        writer.value(channelID)
        writer.value(messageID)
    }

    package init(from reader: inout WireReader) throws(WireError) {
        self.init(channelID: try reader.value(), messageID: try reader.value())
    }
}

extension Message {
    /// Whether it marks its channel as read for its author (protocol 9.2).
    var acksForAuthor: Bool { belongs(to: authorID) && kind != .pollResult && flags & MessageLimits.scheduledFlag == 0 }
}
