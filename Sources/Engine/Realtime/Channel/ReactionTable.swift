import FluxCore
import FluxStore
import OrderedCollections

/// The reactions of one message: who used which emoji, in order of first use. Bounded by 20 kinds (protocol 3.5, 30010).
///
/// Of a message with many reactions it begins with the counts, and reads a person's reactions when they act. What is stored of them is
/// right then, because no change of theirs can be pending before the table knows them.
package struct ReactionTable {
    static let maximumKinds = 20
    /// Up to so many reactions are read at once.
    static let wholeLimit = 200

    private var users: OrderedDictionary<String, OrderedSet<UserID>> = [:]
    /// By emoji, how many reactions are not in `users`.
    private var unread: [String: Int] = [:]
    /// The people whose reactions were read; nil for everybody.
    private var people: Set<UserID>?

    package init() {}

    init(counts: [ReactionCount]) {
        people = []
        for count in counts {
            users[count.emoji.key] = []
            unread[count.emoji.key, default: 0] += count.count
        }
    }

    /// - Parameter stored: by emoji, in order of first use.
    package init(_ stored: [ReactionSet]) {
        // Stored reactions may spell one emoji with and without U+FE0F.
        for set in stored { users[set.emoji.key, default: []].append(contentsOf: set.userIDs) }
    }

    /// Whether it has the reactions of a person, or with nil everybody's.
    func knows(_ userID: UserID?) -> Bool {
        guard let people else { return true }
        return userID.map(people.contains) ?? false
    }

    /// Takes in the stored reactions of a person, or with nil everybody's. It keeps what it has of those whom it knows.
    mutating func read(_ stored: [ReactionSet], of userID: UserID?) {
        guard let known = people else { return }
        for set in stored where unread[set.emoji.key, default: 0] > 0 {
            let new = set.userIDs.filter { !known.contains($0) }
            users[set.emoji.key, default: []].append(contentsOf: new)
            unread[set.emoji.key, default: 0] -= new.count
        }
        if let userID { people?.insert(userID) } else { (people, unread) = (nil, [:]) }
    }

    var isEmpty: Bool { users.isEmpty }
    /// The emoji as it was given here before, if it was: a custom one is known by its id, whatever it is called now.
    func known(_ emoji: Emoji) -> Emoji? {
        guard let id = emoji.id, !has(emoji.key) else { return has(emoji.key) ? emoji : nil }
        return users.keys.lazy.compactMap(Emoji.init(key:)).first { $0.id == id }
    }

    package func has(_ emoji: String) -> Bool { users[emoji] != nil }
    package func has(_ emoji: String, by userID: UserID) -> Bool { users[emoji]?.contains(userID) ?? false }
    package var isFull: Bool { users.count >= Self.maximumKinds }

    package mutating func add(_ emoji: String, by userID: UserID) { users[emoji, default: []].append(userID) }

    package mutating func remove(_ emoji: String, by userID: UserID) {
        users[emoji]?.remove(userID)
        if users[emoji]?.isEmpty ?? false, unread[emoji, default: 0] <= 0 { users[emoji] = nil }
    }

    /// Returns the changes that clearing makes: to all reactions, or to those with one emoji.
    func removals(of emoji: String?, from id: MessageID, in channelID: ChannelID) -> [ReactionChange] {
        users.flatMap { key, userIDs -> [ReactionChange] in
            guard emoji ?? key == key, let given = Emoji(key: key) else { return [] }
            return userIDs.map {
                ReactionChange(channelID: channelID, messageID: id, userID: $0, emoji: given, isAdded: false)
            }
        }
    }

    mutating func clear(_ emoji: String?) {
        if let emoji { (users[emoji], unread[emoji]) = (nil, nil) } else { (users, unread) = ([:], [:]) }
    }
}
