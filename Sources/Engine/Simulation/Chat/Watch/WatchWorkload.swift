import FluxCore
import FluxRealtime

/// How busy a world's watching clients are. It differs from seed to seed, because every ack and recount hides an earlier wrong count.
struct WatchWorkload {
    /// The share of messages that mention somebody.
    let mentions: Double
    /// The share of a watching client's operations that change its list or ack a channel.
    let browsing: Double

    init(using random: inout SplitMix64) {
        mentions = [0.02, 0.1, 0.4].randomElement(using: &random) ?? 0
        browsing = [0.02, 0.1, 0.3].randomElement(using: &random) ?? 0
    }
}

extension ChatWorld {
    /// Chooses whom a new or edited message mentions, and writes that into the ledger.
    /// - Parameter number: of the decision.
    func chooseMentions(of message: inout Message, _ number: Int) {
        guard let watchWorkload, case .guild(let guild)? = places[message.channelID] else { return }
        (message.mentions, message.mentionRoles, message.mentionEveryone) = ([], [], false)
        if chance(watchWorkload.mentions) {
            switch Int.random(in: 0..<10, using: &random) {
            case 0: message.mentionEveryone = true
            case 1, 2: message.mentionRoles = [guild.roleID]
            default: message.mentions = [pick(society.users)]
            }
        }
        ledger.texts[number] = message
    }
}

extension Message {
    /// Whether it counts as a mention of a member with these roles.
    func mentions(_ userID: UserID, withRoles roles: [RoleID]) -> Bool {
        authorID != userID
            && (mentionEveryone || mentions.contains(userID) || mentionRoles.contains(where: roles.contains))
    }
}
