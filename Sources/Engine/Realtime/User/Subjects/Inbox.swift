import FluxCommands
import FluxCore
import FluxStore

extension UserSubject {
    /// A person's bookmarks (protocol 5.2). The events hold no message, because a user's stream does not check access to channels.
    static let savedMessages = UserSubject(
        event: { _, saved, former in
            guard let saved else { return UserEvent(.savedMessageDelete) { $0.raw(former ?? Array("{}".utf8)) } }
            return UserEvent(.savedMessageCreate) { writer in
                writer.beginObject()
                writer.field("save_data", raw: saved)
                writer.endObject()
            }
        },
        ready: nil)

    /// The mentions that a person has removed from their inbox. Forgetting an old one is no news.
    static let dismissedMentions = UserSubject(
        event: { messageID, dismissedAt, _ in
            dismissedAt.map { _ in UserEvent(.recentMentionDelete) { $0.json(["message_id": JSON(messageID)]) } }
        },
        ready: nil)
}

extension UserState {
    /// The most expired dismissals that a new one takes away, which keeps its transaction small.
    private static let expiredAtOnce = 10

    private var bookmarks: [SavedMessages.Bookmark] {
        self[.savedMessages].values.compactMap { try? SavedMessages.Bookmark(json: JSON.parse($0)) }
    }

    func listSavedMessages() -> UserPlan {
        let blocked = Set(relationships.values.filter { $0.kind == .blocked }.map(\.peerID))
        return UserPlan(
            reply: SavedMessages(bookmarks: bookmarks.sorted { $0.savedAt > $1.savedAt }, blocked: blocked).reply)
    }

    func saveMessage(_ messageID: MessageID, in channelID: ChannelID, _ planning: UserPlanning) throws(APIError)
        -> UserPlan
    {
        guard self[.savedMessages][messageID] == nil else { return UserPlan() }
        return UserPlan(changes: try changes(saving: bookmark(of: messageID, in: channelID, at: planning.now)))
    }

    /// The message's bookmark, or a new one.
    func bookmark(of messageID: MessageID, in channelID: ChannelID, at now: Timestamp) -> SavedMessages.Bookmark {
        let bookmarks = bookmarks
        let latest = bookmarks.map(\.savedAt.milliseconds).max() ?? 0
        return bookmarks.first { $0.messageID == messageID }
            ?? SavedMessages.Bookmark(
                channelID: channelID, messageID: messageID,
                savedAt: Timestamp(milliseconds: max(now.milliseconds, latest + 1)))
    }

    func changes(saving bookmark: SavedMessages.Bookmark) throws(APIError) -> [UserChange] {
        try changes(
            setting: bookmark.messageID, to: bookmark.json.encoded(), in: .savedMessages, whenFull: .tooManyBookmarks)
    }

    func unsaveMessage(_ messageID: MessageID) -> UserPlan {
        guard self[.savedMessages][messageID] != nil else { return UserPlan() }
        return UserPlan(changes: [.entry(.savedMessages, messageID, nil)] + changes(dismissing: messageID))
    }

    /// Never fails: at the limit, the dismissal of the oldest message is forgotten.
    func dismissMention(_ messageID: MessageID, _ planning: UserPlanning) -> UserPlan {
        let dismissed = self[.dismissedMentions]
        guard dismissed[messageID] == nil else { return UserPlan() }
        let oldestListed = Snowflake.lowest(
            atMilliseconds: planning.now.adding(seconds: -Mentions.seconds).milliseconds)
        var forgotten = Array(dismissed.keys.filter { $0 < oldestListed }.sorted().prefix(Self.expiredAtOnce))
        if forgotten.isEmpty, dismissed.count >= PersonalTable.dismissedMentions.limit,
            let oldest = dismissed.keys.min()
        {
            forgotten = [oldest]
        }
        return UserPlan(
            changes: forgotten.map { .entry(.dismissedMentions, $0, nil) }
                + [.entry(.dismissedMentions, messageID, Array(planning.now.iso8601.utf8))])
    }
}

extension APIError {
    static let tooManyBookmarks = APIError(
        status: 400, code: SavedMessages.fullCode,
        message: "Maximum number of bookmarks reached (\(PersonalTable.savedMessages.limit))")
}
