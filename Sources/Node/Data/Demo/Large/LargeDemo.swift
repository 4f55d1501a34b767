import FluxCore
import FluxStore

/// The outline of a five-year-old server with one very large guild. A seed always gives the same one, with times relative to `now`.
package struct LargeDemo {
    /// The accounts that have a password.
    package enum Login: String, CaseIterable {
        case owner = "nia"
        case moderator = "jonas"
        case member = "bea"
        case regular = "ravi"
        case returning = "maren"

        package var summary: String {
            switch self {
            case .owner: "the owner"
            case .moderator: "a moderator"
            case .member: "an ordinary member"
            case .regular: "who is in every guild and has many DMs"
            case .returning: "who has as many, and has long been away"
            }
        }

        /// How many members joined before. The earliest write the most.
        var rank: Int {
            switch self {
            case .owner: 0
            case .moderator: 1
            case .regular: 30
            case .returning: 31
            case .member: 200
            }
        }
    }

    static let day: Int64 = 86_400
    static let moderatorCount = 12

    /// The size in tenths: 10 gives about 300 channels, and in five years 50,000 members and a million messages.
    let scale: Int
    let halfYears: Int
    let now: Timestamp
    let founded: Timestamp
    let guildID: GuildID
    var random: SplitMix64
    var identifiers = ImportedIdentifiers()
    var history: GeneratedHistory
    var plugins: DemoPlugins?
    /// The main guild's channel for files.
    var gallery: ChannelID?

    init(scale: Int, halfYears: Int, seed: UInt64, passwordHash: String, now: Timestamp) {
        self.scale = scale
        self.halfYears = halfYears
        self.now = now
        founded = now.adding(seconds: -Int64(halfYears) * 183 * Self.day)
        guildID = identifiers.next(at: founded)
        random = SplitMix64(seed: seed)
        history = GeneratedHistory(seed: seed, guildID: guildID)

        addPeople(passwordHash: passwordHash)
        addMainGuild()
        for number in 1..<10 * scale { addSmallGuild(number) }
        addDirectMessages(of: .regular)
        addDirectMessages(of: .returning)
        history.texts = (0..<200 * growth).map { _ in LargeDemoWords.text(using: &random) }
        history.titles = (0..<50 * growth).map { _ in LargeDemoWords.title(using: &random) }
        history.readers = [Login.owner, .moderator, .regular].map { (id(of: $0), now) }
        history.readers.append((id(of: .returning), now.adding(seconds: -age / 5)))
    }

    /// The factor of everything that grows with both size and age.
    var growth: Int { scale * halfYears }
    var memberCount: Int { 500 * growth }
    private var age: Int64 { now.seconds - founded.seconds }

    func id(of login: Login) -> UserID { history.users[login.rank].id }

    /// One of `count` evenly spaced moments in the server's life.
    func moment(_ number: Int, of count: Int) -> Timestamp {
        founded.adding(seconds: age * Int64(number + 1) / Int64(count + 1))
    }

    /// A random day between `start` and now.
    mutating func someDay(after start: Timestamp) -> ClosedRange<Timestamp> {
        let morning = start.adding(seconds: .random(in: 0...now.seconds - start.seconds - Self.day, using: &random))
        return morning...morning.adding(seconds: Self.day)
    }

    /// The members in the order in which they joined, and then the banned.
    private mutating func addPeople(passwordHash: String) {
        let logins = Dictionary(uniqueKeysWithValues: Login.allCases.map { ($0.rank, $0.rawValue) })
        var taken = Set(logins.values)
        for rank in 0..<memberCount + memberCount / 10 {
            var (username, name) = LargeDemoWords.person(using: &random)
            while !taken.insert(username).inserted { username += String(Int.random(in: 0...9, using: &random)) }
            let arrival = founded.adding(seconds: age * Int64(max(0, rank - 50)) / Int64(memberCount))
            let id = identifiers.next(at: rank < memberCount ? arrival : someDay(after: founded).lowerBound)
            if let login = logins[rank] {
                (username, name) = (login, login.prefix(1).uppercased() + login.dropFirst())
                history.statements.append(.insertPassword(hash: passwordHash, of: id, at: arrival))
            }
            history.users.append(User(id: id, username: username, globalName: name))
        }
    }

    mutating func add(_ guild: Guild) {
        history.statements += [
            .insertGuild(guild),
            .insertRole(Role(id: guild.id, guildID: guild.id, name: "@everyone", permissions: .everyoneDefault)),
        ]
    }

    /// Half of its channels have fallen silent.
    private mutating func addSmallGuild(_ number: Int) {
        let others = history.users[250 + 8 * number..<258 + 8 * number].map(\.id)
        let people = others + [id(of: .regular), id(of: .returning)]
        let start = history.users[258 + 8 * number].createdAt
        let guild = Guild(id: identifiers.next(at: start), name: LargeDemoWords.guild(number), ownerID: people[0])
        add(guild)
        history.members += people.map { Member(userID: $0, guildID: guild.id, joinedAt: start) }
        for (position, name) in LargeDemoWords.rooms.enumerated() {
            let id = identifiers.next(at: start)
            history.statements.append(
                .insertChannel(Channel(id: id, kind: .text, guildID: guild.id, name: name, position: position)))
            let end = Bool.random(using: &random) ? now : someDay(after: start).upperBound
            history.conversations.append(.init(in: id, count: 45, period: start...end, authors: people))
        }
    }

    private mutating func addDirectMessages(of login: Login) {
        for number in 0..<50 * scale {
            let other = history.users[200 + 4 * number]
            let (pair, period) = ([id(of: login), other.id], someDay(after: other.createdAt))
            let id = identifiers.next(at: period.lowerBound)
            history.statements.append(.insertChannel(Channel(id: id, kind: .directMessage, recipients: pair)))
            history.statements += pair.map { .openDirectMessage(id, userID: $0) }
            history.conversations.append(.init(in: id, count: 6, period: period, authors: pair))
        }
    }
}
