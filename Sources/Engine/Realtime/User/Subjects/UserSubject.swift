import FluxCore
import FluxStore

/// A part of a person's state that holds one value for each of some ids, such as their notes.
///
/// A subject says how it is shown. `UserState` stores, applies and digests all subjects alike.
package struct UserSubject: Sendable, Equatable {
    static let all: [UserSubject] = [
        .guildSettings, .notes, .savedMessages, .dismissedMentions, .reminders, .messageRequests,
    ]

    let table: PersonalTable
    let part: StableHash.Part
    /// The event for a new value, which is nil after a removal.
    let event: @Sendable (Snowflake, _ value: [UInt8]?, _ former: [UInt8]?) -> UserEvent?
    /// Writes the part of READY that bears the table's name. Nil leaves the subject out of READY.
    var ready: (@Sendable (PersonalTable.Entries, inout JSONWriter) -> Void)?

    package static func == (left: Self, right: Self) -> Bool { left.table == right.table }
}

extension StableHash {
    /// The parts of what a user's sessions are shown. A new one goes last, because nodes of different versions compare digests.
    enum Part: UInt64 {
        case relationship = 1
        case settings, guildSettings, note, face, guild, openConversation, savedMessage, dismissedMention, reminder
        case messageRequest
    }
}

extension UserState {
    subscript(subject: UserSubject) -> PersonalTable.Entries { entries[subject.table] ?? [:] }

    /// The changes that set a value, or remove it for nil. There are none if it stands already.
    /// - Throws: `whenFull` for a new entry beyond the table's limit.
    func changes(
        setting id: Snowflake, to value: [UInt8]?, in subject: UserSubject, whenFull: APIError
    ) throws(APIError) -> [UserChange] {
        let held = self[subject]
        guard held[id] != value else { return [] }
        guard held[id] != nil || held.count < subject.table.limit else { throw whenFull }
        return [.entry(subject, id, value)]
    }
}
