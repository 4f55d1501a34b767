import FluxCore
import FluxStore

/// How the entries of a `PersonalTable` are set and shown. `UserState` stores, applies and digests all tables alike.
struct UserSubject: Sendable {
    /// Checks a `setEntry` and returns the new value, or nil to remove the entry. The default refuses it, for tables with operations
    /// of their own.
    var value: @Sendable (Snowflake, _ body: JSON, UserPlanning) throws(APIError) -> [UInt8]? = {
        _, _, _ throws(APIError) in throw .notFound
    }
    /// The event for a new value, which is nil after a removal.
    let event: @Sendable (Snowflake, _ value: [UInt8]?, _ former: [UInt8]?) -> UserEvent?
    /// Writes the part of READY that bears the table's name. Nil leaves the table out of READY.
    let ready: (@Sendable (PersonalTable.Entries, inout JSONWriter) -> Void)?
}

extension PersonalTable {
    var subject: UserSubject {
        switch self {
        case .notes:
            UserSubject(
                value: { peerID, body, planning throws(APIError) in
                    guard try planning.user(peerID) != nil else { throw .unknownUser }
                    var reader = BodyReader(body)
                    let note = reader.string("note", length: 0...256).value ?? ""
                    try reader.finish()
                    return note.isEmpty ? nil : Array(note.utf8)
                },
                event: { peerID, note, _ in
                    UserEvent(.userNoteUpdate) {
                        $0.json(["id": JSON(peerID), "note": .string(String(decoding: note ?? [], as: UTF8.self))])
                    }
                },
                ready: nil)
        case .guildSettings: .guildSettings
        case .savedMessages: .savedMessages
        case .dismissedMentions: .dismissedMentions
        case .reminders: .reminders
        case .messageRequests: .messageRequests
        case .drafts: .drafts
        }
    }

    var whenFull: APIError { APIError(status: 400, code: 0, message: "Maximum number of \(name) reached (\(limit))") }
}

extension UserState {
    subscript(table: PersonalTable) -> PersonalTable.Entries { entries[table] ?? [:] }

    func setEntry(_ id: Snowflake, in table: PersonalTable, _ body: JSON, _ planning: UserPlanning) throws(APIError)
        -> UserPlan
    {
        let value = try table.subject.value(id, body, planning)
        return UserPlan(changes: try changes(setting: id, to: value, in: table, whenFull: table.whenFull))
    }

    /// The changes that set a value, or remove it for nil. There are none if it stands already.
    /// - Throws: `whenFull` for a new entry beyond the table's limit.
    func changes(
        setting id: Snowflake, to value: [UInt8]?, in table: PersonalTable, whenFull: APIError
    ) throws(APIError) -> [UserChange] {
        let held = self[table]
        guard held[id] != value else { return [] }
        guard held[id] != nil || held.count < table.limit else { throw whenFull }
        return [.entry(table, id, value)]
    }
}
