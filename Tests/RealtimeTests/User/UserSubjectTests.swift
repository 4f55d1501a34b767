import FluxCommands
import FluxCore
import FluxStore
import Testing

@testable import FluxRealtime

struct UserSubjectTests {
    @Test func aFullListOfMessageRequestsForgetsOnlyEmptyOnes() throws {
        let ids = (1...PersonalTable.messageRequests.limit).map { Snowflake(UInt64($0)) }
        let full = state([.messageRequests: Dictionary(uniqueKeysWithValues: ids.map { ($0, Array("\($0)".utf8)) })])
        let planning = UserPlanning(now: .now()) { Snowflake(1) }
        let (channel, stranger) = (ChannelID(9_000), UserID(9_001))
        #expect(throws: APIError.cannotMessageUser) { try full.expectDirectMessage(channel, from: stranger, planning) }
        #expect(try full.expectDirectMessage(channel, from: UserID(5), planning).changes.isEmpty)
        planning.lookups.give([full.userID: [ChannelID(8), ChannelID(7)]], to: UserState.emptyRequests)
        #expect(
            try full.expectDirectMessage(channel, from: stranger, planning).changes.last
                == .entry(.messageRequests, ChannelID(7), nil))
    }

    private func state(_ entries: [PersonalTable: PersonalTable.Entries]) -> UserState {
        UserState(LoadedUser(user: User(id: UserID(1), username: "ada"), entries: entries))
    }

    @Test func digestsAgreeWithOlderNodes() {
        let value = Array("{}".utf8)
        let parts: [PersonalTable: UInt64] = [
            .guildSettings: 3, .notes: 4, .savedMessages: 8, .dismissedMentions: 9, .reminders: 10,
            .messageRequests: 11,
        ]
        for (table, part) in parts {
            var hash = StableHash()
            hash.add(part)
            hash.add(7)
            hash.add(value)
            #expect(state([table: [Snowflake(7): value]]).digest &- state([:]).digest == hash.value)
        }
    }

    @Test func setEntrySetsOnlyTablesThatCheckItsBody() throws {
        let bob = User(id: UserID(2), username: "bob")
        func set(_ table: UInt8) throws -> [UserChange] {
            let command = UserCommand(
                caller: Caller(userID: UserID(1), isBot: false), operation: .setEntry(table: table, bob.id),
                body: ["note": "A"])
            return try state([:]).plan(command, UserPlanning(now: .now(), users: [bob.id: bob]) { Snowflake(1) })
                .changes
        }
        #expect(try set(PersonalTable.notes.rawValue) == [.entry(.notes, bob.id, [65])])
        #expect(throws: APIError.notFound) { try set(PersonalTable.messageRequests.rawValue) }
        #expect(throws: APIError.notCommitted) { try set(255) }
    }

    @Test func aFullTableTakesEditsButNoNewNote() throws {
        var notes: PersonalTable.Entries = [:]
        for number: UInt64 in 1...5_000 { notes[UserID(number)] = [65] }
        let full = state([.notes: notes])
        func set(_ id: UserID, _ note: JSON) throws -> Int {
            let planning = UserPlanning(now: .now(), users: [id: User(id: id, username: "bob")]) { Snowflake(1) }
            return try full.setEntry(id, in: .notes, ["note": note], planning).changes.count
        }
        let tooMany = APIError(status: 400, code: 0, message: "Maximum number of notes reached (5000)")
        #expect(throws: tooMany) { try set(UserID(5_001), "new") }
        let counts = try [set(UserID(2), "edited"), set(UserID(2), ""), set(UserID(5_001), "")]
        #expect(counts == [1, 1, 0])
    }

    @Test func aDraftReplacesOnlyTheTextThatItsWriterHasSeen() throws {
        let stored = Array(#"{"content":"new","title":""}"#.utf8)
        let full = state([.drafts: Dictionary(uniqueKeysWithValues: (1...100).map { (ChannelID($0), stored) })])
        for stale in [["content": "mine"], ["previous": ["content": "old"]]] as [JSON] {
            let plan = try full.setDraft(in: ChannelID(1), stale)
            #expect(plan.changes.isEmpty)
            #expect(try JSON.parse(plan.reply.body) == ["channel_id": "1", "content": "new", "title": ""])
        }
        let sent = try full.setDraft(in: ChannelID(1), ["previous": ["content": "new"]])
        #expect(sent.changes == [.entry(.drafts, ChannelID(1), nil)])
        #expect(throws: PersonalTable.drafts.whenFull) { try full.setDraft(in: ChannelID(101), ["content": "more"]) }
        let long = JSON.string(String(repeating: "a", count: 8_001))
        #expect(throws: APIError.self) { try full.setDraft(in: ChannelID(1), ["content": long]) }
    }

    @Test func aReminderFiresOnlyWhilePendingAndReplacesTheOldestAtTheLimit() throws {
        func reminder(_ number: UInt64) -> Reminder {
            Reminder(
                id: Snowflake(number), kind: .message, scopeID: Snowflake(1),
                dueAt: Timestamp(milliseconds: 1_000 - Int64(number)))
        }
        let held = (1...200 as ClosedRange<UInt64>).map { (Snowflake($0), reminder($0).json.encoded()) }
        let full = state([.reminders: Dictionary(uniqueKeysWithValues: held)])
        func fire(pending: Reminder?) throws -> [UserChange] {
            let planning = UserPlanning(now: .now()) { Snowflake(1) }
            if let pending { planning.lookups.give([pending.id: pending], to: UserState.dueReminders) }
            return try full.plan(.fire(pending?.id ?? Snowflake(1)), .null, planning).changes
        }
        #expect(try fire(pending: nil) == [])
        #expect(try fire(pending: reminder(7)).count == 1)
        #expect(try fire(pending: reminder(201)).dropLast() == [.entry(.reminders, Snowflake(200), nil)])
    }

    @Test func aDismissalForgetsExpiredOnesOrElseTheOldestAtTheLimit() {
        let planning = UserPlanning(now: .now()) { Snowflake(1) }
        let recent = Snowflake.lowest(atMilliseconds: planning.now.milliseconds).rawValue
        func forgotten(among ids: ClosedRange<UInt64>) -> [UserChange] {
            let held = Dictionary(uniqueKeysWithValues: ids.map { (Snowflake($0), [UInt8]()) })
            return state([.dismissedMentions: held]).dismissMention(MessageID(recent - 1), planning).changes.dropLast()
        }
        #expect(forgotten(among: recent...recent + 1_998) == [])
        #expect(forgotten(among: recent...recent + 1_999) == [.entry(.dismissedMentions, Snowflake(recent), nil)])
        #expect(forgotten(among: 1...50) == (1...10).map { .entry(.dismissedMentions, Snowflake(UInt64($0)), nil) })
    }
}
