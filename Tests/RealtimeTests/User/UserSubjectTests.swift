import FluxCore
import FluxStore
import Testing

@testable import FluxRealtime

struct UserSubjectTests {
    private func state(_ entries: [PersonalTable: PersonalTable.Entries]) -> UserState {
        UserState(LoadedUser(user: User(id: UserID(1), username: "ada"), entries: entries))
    }

    /// Nodes of wire versions 1 and 2 hash guild settings as part 3 and notes as part 4.
    @Test func digestsAgreeWithOlderNodes() {
        let value = Array("{}".utf8)
        for (table, part): (PersonalTable, UInt64) in [(.guildSettings, 3), (.notes, 4)] {
            var hash = StableHash()
            hash.add(part)
            hash.add(7)
            hash.add(value)
            #expect(state([table: [Snowflake(7): value]]).digest &- state([:]).digest == hash.value)
        }
    }

    @Test func aFullTableTakesEditsButNoNewNote() throws {
        var notes: PersonalTable.Entries = [:]
        for number: UInt64 in 1...5_000 { notes[UserID(number)] = [65] }
        let full = state([.notes: notes])
        func set(_ id: UserID, _ note: JSON) throws -> Int {
            let planning = UserPlanning(now: .now(), users: [id: User(id: id, username: "bob")]) { Snowflake(1) }
            return try full.setNote(about: id, ["note": note], planning).changes.count
        }
        #expect(throws: APIError.tooManyNotes) { try set(UserID(5_001), "new") }
        let counts = try [set(UserID(2), "edited"), set(UserID(2), ""), set(UserID(5_001), "")]
        #expect(counts == [1, 1, 0])
    }
}
