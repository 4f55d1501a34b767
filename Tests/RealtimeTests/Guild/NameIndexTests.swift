import FluxCore
import FluxStore
import Testing

@testable import FluxRealtime

@Suite struct NameIndexTests {
    /// Cases, normal forms, characters of several scalars, and a beginning that fills a key.
    private static let pieces = [
        "a", "A", "b", "e", "\u{E9}", "e\u{301}", "\u{C9}", "\u{301}", "q\u{323}\u{307}", "q\u{307}\u{323}", "İ", "i",
        "\u{212A}",
        "k", "Σ", "ς", "한", "\u{1112}\u{1161}", "\u{11AB}", "👩", "\u{200D}", "🇩", "🇪", "\r", "\n", "\0", ";", "\u{37E}",
        "Deleted User 01",
    ]

    private var random = GuildRandom(seed: 0)
    private var state = GuildWorld().state

    @Test(arguments: [(1, 0, 600), (2, 30, 600), (3, 1_100, 60)] as [(UInt64, Int, Int)])
    mutating func itFindsWhatAScanFinds(seed: UInt64, loaded: Int, steps: Int) {
        random = GuildRandom(seed: seed)
        let members = (0..<loaded).map { person(UserID(UInt64(10 + 2 * $0))) }
        state = GuildState(
            LoadedGuild(guild: state.guild, roles: [], channels: [], members: members, inviteCount: 0, banCount: 0),
            invites: [], bans: [])
        for _ in 0..<steps {
            let new = person(UserID(UInt64(1 + random.below(2 * loaded + 40))))
            switch random.below(4) {
            case 0: state.insert(new.member, new.user)
            case 1: state.replace(new.member)
            case 2: state.replaceUser(new.user)
            default: state.removeMembers([new.user.id])
            }
            check()
        }
    }

    @Test mutating func itHoldsWhileBlocksFillAndEmpty() {
        let ids = (0..<3 * NameIndex.blockSize).map { UserID(UInt64(10 + $0 * 7_919 % 10_007)) }
        for id in ids {
            let new = person(id)
            state.insert(new.member, new.user)
        }
        for (step, id) in ids.sorted().enumerated() {
            if step.isMultiple(of: 200) { check() }
            state.removeMembers([id])
        }
        #expect(state.search("Deleted", limit: 10).isEmpty && state.search("P", limit: 10) == [GuildWorld.plain])
    }

    @Test(arguments: [["z\u{F73}\u{323}", "z\u{F71}\u{F72}\u{323}"], ["z\u{F71}\u{F72}\u{323}", "z\u{F73}\u{323}"]])
    mutating func aNickThatChangesOnlyItsNormalFormLeavesNothingBehind(nicks: [String]) throws {
        var member = try #require(state.members[GuildWorld.plain]).member
        for nick in nicks + [nil] {
            member.nick = nick
            state.replace(member)
            #expect(state.search(nick ?? "z", limit: 10) == (nick == nil ? [] : [GuildWorld.plain]))
        }
    }

    private mutating func check() {
        let other = state.memberIDs.dropFirst(random.below(state.members.count)).first.flatMap { state.members[$0] }
        let beginning = (other?.user.username ?? "a").unicodeScalars.prefix(1 + random.below(20))
        for query in [name(), String(String.UnicodeScalarView(beginning))] {
            let (wanted, limit) = (query.lowercased(), [1, 3, 100, .max][random.below(4)])
            let expected = state.memberIDs.filter { id in
                let entry = state.members[id]
                return [entry?.member.nick, entry?.user.globalName, entry?.user.username]
                    .contains { $0?.lowercased().hasPrefix(wanted) == true }
            }
            #expect(state.search(query, limit: limit) == Array(expected.prefix(limit)), "\(query.debugDescription)")
        }
    }

    private mutating func name() -> String {
        (0...random.below(3)).map { _ in Self.pieces[random.below(Self.pieces.count)] }.joined()
    }

    private mutating func person(_ id: UserID) -> GuildMember {
        var user = User(id: id, username: name(), isBot: false)
        var member = Member(userID: id, guildID: state.id, roles: [], joinedAt: Timestamp(milliseconds: 0))
        user.globalName = [nil, user.username, name(), name()][random.below(4)]
        member.nick = random.below(2) == 0 ? name() : nil
        return GuildMember(member: member, user: user)
    }
}
