/// What people do besides sending: they type, mention, react, edit, delete and switch channels. Shares are of all messages.
struct Activity: Sendable {
    /// What happens to a message shortly after it is stored.
    enum FollowUp: Equatable {
        case reaction
        case edit(Mentions)
        case deletion
    }

    /// The people who may be mentioned, by channel.
    let members: [[UInt64]]
    /// By id. Senders complete their mentions of these people.
    var names: [UInt64: String] = [:]
    var typing = 0.5
    var reactions = 0.25
    var mentions = 0.1
    /// The share of mentions that are of @everyone.
    var everyone = 0.0
    /// The mean time between two switches of a person who is looking.
    var switchSeconds = 30.0
    /// People open any subset of their channels, instead of one channel.
    var opensSubsets = false
    /// Clients with `watch` follow the member list of their open channel.
    var showsMembers = false

    init(among people: [Person], in channels: ChannelTable) {
        var members = [[UInt64]](repeating: [], count: channels.count)
        for person in people {
            for case let channel? in person.channels.lazy.map(channels.number) { members[channel].append(person.id) }
        }
        self.members = members
    }

    /// Chooses what to open among `count` channels. Channel k is chosen in proportion to 1/k (Zipf's law), so a few are busy.
    func channels(among count: Int, using random: inout some RandomNumberGenerator) -> [Int] {
        guard !opensSubsets, count > 0 else { return (0..<count).filter { _ in Bool.random(using: &random) } }
        var rest = Double.random(in: 0..<(1...count).reduce(0) { $0 + 1 / Double($1) }, using: &random)
        for channel in 0..<count - 1 {
            rest -= 1 / Double(channel + 1)
            if rest < 0 { return [channel] }
        }
        return [count - 1]
    }

    /// Chooses whom a new message mentions.
    func mentions(in channel: Int, using random: inout some RandomNumberGenerator) -> Mentions {
        random.chance(mentions) ? somebody(in: channel, using: &random) : Mentions()
    }

    /// Edits and deletions favour messages with mentions, where a count is at stake: a quarter of those each, and 2% of the others.
    func followUp(to mentions: Mentions, in channel: Int, using random: inout some RandomNumberGenerator) -> FollowUp? {
        guard random.chance(mentions.isEmpty ? 0.04 : 0.5) else { return random.chance(reactions) ? .reaction : nil }
        // An edit would hide whether the author was allowed to mention everyone.
        guard !mentions.everyone, Bool.random(using: &random) else { return .deletion }
        return .edit(Bool.random(using: &random) ? somebody(in: channel, using: &random) : Mentions())
    }

    private func somebody(in channel: Int, using random: inout some RandomNumberGenerator) -> Mentions {
        guard !random.chance(everyone), let person = members[channel].randomElement(using: &random) else {
            return Mentions(everyone: true)
        }
        return Mentions(users: [person])
    }
}

extension RandomNumberGenerator {
    /// True with a probability from 0 to 1.
    mutating func chance(_ probability: Double) -> Bool { Double.random(in: 0..<1, using: &self) < probability }
}
