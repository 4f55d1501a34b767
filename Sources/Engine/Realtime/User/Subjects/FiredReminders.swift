import FluxCommands
import FluxCore
import FluxStore

extension UserSubject {
    /// The reminders that have fired and that the person has not dismissed. Storing one removes its pending row, by a trigger.
    static let reminders = UserSubject(
        event: { id, reminder, _ in
            guard let reminder else { return UserEvent(.reminderDelete) { $0.json(["id": JSON(id)]) } }
            return UserEvent(.reminderCreate) { $0.raw(reminder) }
        },
        ready: nil)
}

extension UserState {
    /// The pending reminders whose time has come.
    static let dueReminders = UserLookup<Snowflake, Reminder>(each: {
        try await Reminders($1.services.database).due($0, of: $1.userID)
    })

    /// The newest first.
    private var reminders: [Reminder] {
        self[.reminders].values.compactMap { (try? JSON.parse($0)).flatMap(Reminder.init(json:)) }
            .sorted { ($0.dueAt, $0.id) > ($1.dueAt, $1.id) }
    }

    func plan(_ operation: ReminderOperation, _ body: JSON, _ planning: UserPlanning) throws(APIError) -> UserPlan {
        switch operation {
        case .list:
            return UserPlan(reply: .ok { $0.json(.array(reminders.map(\.json))) })
        case .set(let channelID, let messageID):
            var reader = BodyReader(body)
            var bookmark = bookmark(of: messageID, in: channelID, at: planning.now)
            bookmark.dueAt = reader.dueTime("due_at", after: planning.now).value
            try reader.finish()
            return UserPlan(changes: try changes(saving: bookmark) + changes(dismissing: messageID))
        case .fire(let id):
            return UserPlan(changes: try planning.lookups.find(Self.dueReminders, id).map(changes(firing:)) ?? [])
        case .dismiss(let id):
            return UserPlan(changes: changes(dismissing: id))
        }
    }

    func changes(dismissing id: Snowflake) -> [UserChange] {
        self[.reminders][id] == nil ? [] : [.entry(.reminders, id, nil)]
    }

    /// Never fails: at the limit, the oldest reminder is dismissed.
    private func changes(firing reminder: Reminder) -> [UserChange] {
        let isFull = self[.reminders][reminder.id] == nil && self[.reminders].count >= PersonalTable.reminders.limit
        let room = isFull ? reminders.last.map { changes(dismissing: $0.id) } : nil
        return (room ?? []) + [.entry(.reminders, reminder.id, reminder.json.encoded())]
    }
}
