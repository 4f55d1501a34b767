import FluxCluster
import FluxCore
import FluxStore

/// The newest message that the user has sent in a channel.
package struct SentMark: Equatable {
    package var channelID: ChannelID
    package var messageID: MessageID
    /// Whether the message's own commit has stored the mark. An owner of wire version 15 leaves that to the user's actor.
    var isStored = false
}

extension SentMark: WireCodable {
    package func encode(to writer: inout WireWriter) {
        writer.value(channelID)
        writer.value(messageID)
        if writer.version >= .v16 { writer.bool(isStored) }
    }

    package init(from reader: inout WireReader) throws(WireError) {
        self.init(channelID: try reader.value(), messageID: try reader.value())
        if reader.version >= .v16 { isStored = try reader.bool() }
    }
}

extension RealtimeLoop {
    /// Reports a committed message to its author's actor, which counts the unread messages of DMs. It has no use for those of guilds,
    /// except in wire version 15, where an older ack would replace their marks.
    func tellAuthor(of message: Message) {
        guard message.guildID == nil || services.system.isOwner(of: Slot(of: message.authorID), olderThan: .v16) else {
            return
        }
        let mark = SentMark(channelID: message.channelID, messageID: message.id, isStored: true)
        services.system.invoke(UserCalls.sent, on: .user(message.authorID), mark, replyOn: index) { _ in }
    }
}

extension Message {
    /// Whether it marks its channel as read for its author (protocol 9.2).
    var acksForAuthor: Bool { belongs(to: authorID) && kind != .pollResult && flags & MessageLimits.scheduledFlag == 0 }
}
