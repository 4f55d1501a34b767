/// A way in which a client misbehaves, short of an attack.
enum HostileHabit: String, CaseIterable, Sendable {
    /// Says that its heart beats and is gone in the same moment, with a reset.
    case vanishes = "vanished by reset"
    /// Ends its half of the connection and reads on.
    case halfCloses = "half-closed"
    /// Never reads again, and goes on saying that its heart beats.
    case readsNothing = "read nothing"
    /// Reads nothing for some seconds, then goes on.
    case pauses = "paused"
    /// Wants to know all members of a guild.
    case asksForMembers = "asked for all members"
    /// Sends far more than it may.
    case floods = "sent past the limit"
    /// Begins requests and does not end them, or does not read the answers.
    case leavesRequests = "left requests"
    /// Is gone in the middle of the handshake.
    case turnsBack = "turned back"

    /// How often it is done, of 40 times.
    private var share: Int {
        switch self {
        case .vanishes: 20
        case .halfCloses, .pauses, .leavesRequests: 4
        case .readsNothing, .floods, .turnsBack, .asksForMembers: 2
        }
    }

    private static let all = allCases.flatMap { Array(repeating: $0, count: $0.share) }

    static func draw(using random: inout some RandomNumberGenerator) -> HostileHabit {
        all.randomElement(using: &random) ?? .vanishes
    }
}
