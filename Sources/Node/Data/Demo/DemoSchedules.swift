import FluxCommands
import FluxCore
import FluxStore

/// What the visitor has planned for the next day: a scheduled message, and a reminder.
enum DemoSchedules {
    /// The people of the DM in which both are.
    static let people = [DemoCommunity.visitor, "maren"]

    /// - Parameter last: the DM's newest message, of which the visitor wants to be reminded.
    static func statements(of visitor: UserID, after last: Message, id: Snowflake, at now: Timestamp) -> [Statement] {
        let tomorrow = Timestamp(milliseconds: (now.seconds / 3_600 + 24) * 3_600_000)
        var bookmark = SavedMessages.Bookmark(channelID: last.channelID, messageID: last.id, savedAt: now)
        bookmark.dueAt = tomorrow
        let message = ScheduledMessage(
            id: id, authorID: visitor, channelID: last.channelID, sendAt: tomorrow.adding(seconds: 3_600),
            body: ["content": "Have you seen the forecast for the pass yet?"])
        return [
            PersonalTable.savedMessages.setting(last.id, to: bookmark.json.encoded(), of: visitor),
            .insertScheduledMessage(message),
        ]
    }
}
