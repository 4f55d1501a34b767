import FluxCore

/// What one loop has seen of a channel's log, and which of its watching sessions know that the channel is unread.
///
/// Those are all up to one number, less a few. So it takes no memory for each session, and a message visits only the others.
final class ChannelActivity {
    let id: ChannelID
    /// Who got its last event.
    private(set) var audience: Audience
    /// The last entry of its log; nil after a retraction.
    private(set) var head: ChannelHead?
    /// The id of its newest message; nil if that is not known.
    private(set) var newest: MessageID?
    /// No message after this one mentioned anybody when it was sent; nil if that is not known.
    private(set) var mentionsUpTo: MessageID?
    /// The sessions up to this `WatchedGuild.number` need no CHANNEL_UNREAD,
    var toldUpTo: UInt64 = 0
    /// except for these.
    var armed: Set<WatchedGuild> = []

    init(_ id: ChannelID, audience: Audience) {
        self.id = id
        self.audience = audience
    }

    func saw(_ event: StreamEvent) {
        if event.audience != audience {
            // A private thread has other readers, and the new ones were never told.
            audience = event.audience
            toldUpTo = 0
        }
        // A client cannot ack a retracted message, so no MESSAGE_ACK may come to arm its session.
        if event.kind == .messageDelete, event.mark == nil || event.mentioned?.author != nil { toldUpTo = 0 }
        if case .log(let head, _, _)? = event.mark {
            self.head = head
        } else if event.kind == .messageDelete || event.kind == .channelRollback {
            head = nil
        }
    }

    func created(_ id: MessageID, mentionsAnybody: Bool) {
        newest = id
        let known = mentionsUpTo ?? MessageID(max(id.rawValue, 1) - 1)
        mentionsUpTo = mentionsAnybody ? max(id, known) : known
    }

    /// A message is gone. If it was never stored, no ack can reach it. - Parameter id: nil if it is not known.
    func deleted(_ id: MessageID?) {
        if id == nil || id == newest { newest = nil }
    }

    func hasNoMentions(from id: MessageID) -> Bool { mentionsUpTo.map { $0 < id } ?? false }
    func hasNoMentions(after id: MessageID) -> Bool { mentionsUpTo.map { $0 <= id } ?? false }

    /// The next message is announced to this session.
    func arm(_ guild: WatchedGuild) {
        guild.shownUnread[id] = nil
        guard guild.isLive, guild.number <= toldUpTo else { return }
        armed.insert(guild)
        guild.armedIn.insert(id)
    }

    /// Whether the session may know of its last event.
    func isVisible(to guild: WatchedGuild) -> Bool {
        switch audience {
        case .viewers(let channel): guild.mayView(channel)
        case .threadReaders(let users, let parent):
            guild.mayView(parent) && users.contains { $0 == guild.subscription?.subscriber.userID }
        case .everyone, .users, .nobody: false
        }
    }
}
