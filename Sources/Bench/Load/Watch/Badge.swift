/// The unread mark and the mention count that a client shows for one channel, kept as protocol 10.7 prescribes.
struct Badge: Sendable, Equatable {
    /// The newest message that the client knows of; 0 for none.
    private(set) var newest: UInt64 = 0
    /// The read mark, as the server has told it.
    private(set) var read: UInt64 = 0
    var mentions = 0
    /// The newest message that the client has marked as read with success. The server owes it that mark.
    var marked: UInt64 = 0

    var isUnread: Bool { newest > read }

    /// Another message exists: from READY, CHANNEL_UNREAD or the log.
    mutating func learn(of message: UInt64) { newest = max(newest, message) }

    /// A live MESSAGE_CREATE.
    mutating func receive(_ event: LoggedEvent, as person: UInt64) {
        let message = event.identity.message
        learn(of: message)
        if event.author == person {
            setRead(message, mentions: 0)
        } else if message > read, event.mentions.contains(person) {
            mentions += 1
        }
    }

    /// MESSAGE_ACK. A channel that is not watched counts as read, until CHANNEL_UNREAD says otherwise.
    mutating func acknowledge(_ message: UInt64, mentions: Int, isWatched: Bool) {
        setRead(message, mentions: mentions)
        if !isWatched { newest = message }
    }

    /// MENTIONS_UPDATE, or a manual MESSAGE_ACK. They may move the mark back.
    mutating func replace(read: UInt64, mentions: Int) { (self.read, self.mentions) = (read, mentions) }

    /// From an ack, an own message or an entry of READY's read state.
    mutating func setRead(_ message: UInt64, mentions: Int) {
        read = max(read, message)
        self.mentions = mentions
    }
}
